/* FORWARD keeper/location.h */
#include "keeper/location.h"
