/* FORWARD agents/vip/ip.h */
#include "agents/vip/ip.h"
