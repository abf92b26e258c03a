/* FORWARD keeper/firewall/close_order.h */
#include "keeper/firewall/close_order.h"
