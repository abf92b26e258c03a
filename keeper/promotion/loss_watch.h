/* FORWARD keeper/promotion/loss_limit.h */
#include "keeper/promotion/loss_limit.h"
