/* FORWARD agents/vip/decide_address.h */
#include "agents/vip/decide_address.h"
