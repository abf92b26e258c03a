/* FORWARD keeper/promotion/drain_run.h */
#include "keeper/promotion/drain_run.h"
