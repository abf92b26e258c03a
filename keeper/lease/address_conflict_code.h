/* FORWARD keeper/lease/address_conflict.h */
#include "keeper/lease/address_conflict.h"
