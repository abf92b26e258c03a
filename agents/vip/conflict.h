/* FORWARD agents/vip/observe.h */
#include "agents/vip/observe.h"
