/* FORWARD keeper/promotion/gateway_reach.h */
#include "keeper/promotion/gateway_reach.h"
