/* FORWARD keeper/promotion/promotion_status.h */
#include "keeper/promotion/promotion_status.h"
