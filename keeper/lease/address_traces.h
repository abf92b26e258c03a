/* FORWARD keeper/lease/addresses.h */
#include "keeper/lease/addresses.h"
