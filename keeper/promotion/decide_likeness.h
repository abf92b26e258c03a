/* FORWARD keeper/promotion/decide_forecast.h */
#include "keeper/promotion/decide_forecast.h"
