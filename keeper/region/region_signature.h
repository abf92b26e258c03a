/* FORWARD keeper/region/region_notice.h */
#include "keeper/region/region_notice.h"
