/* FORWARD agents/vip/client_reset.h */
#include "agents/vip/client_reset.h"
