/* FORWARD keeper/region/region_run.h */
#include "keeper/region/region_run.h"
