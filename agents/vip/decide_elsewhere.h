/* FORWARD agents/vip/elsewhere.h */
#include "agents/vip/elsewhere.h"
