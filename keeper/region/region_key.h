/* FORWARD keeper/region/region_trust.h */
#include "keeper/region/region_trust.h"
