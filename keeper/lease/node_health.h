/* FORWARD keeper/lease/fence.h */
#include "keeper/lease/fence.h"
