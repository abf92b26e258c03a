/* FORWARD agents/vip/background.h */
#include "agents/vip/background.h"
