/* FORWARD keeper/promotion/promotion_run.h */
#include "keeper/promotion/promotion_run.h"
