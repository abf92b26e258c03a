/* FORWARD keeper/region/region_state.h */
#include "keeper/region/region_state.h"
