/* FORWARD keeper/firewall/access_filter.h */
#include "keeper/firewall/access_filter.h"
