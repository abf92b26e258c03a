/* FORWARD fencing/decide_watchdog.h */
#include "fencing/decide_watchdog.h"
