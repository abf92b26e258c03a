/* FORWARD agents/vip/params.h */
#include "agents/vip/params.h"
