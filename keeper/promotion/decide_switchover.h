/* FORWARD keeper/promotion/switchover.h */
#include "keeper/promotion/switchover.h"
