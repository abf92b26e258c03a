/* FORWARD agents/vip/actions.h */
#include "agents/vip/actions.h"
