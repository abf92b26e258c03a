/* FORWARD keeper/firewall/access_persistence.h */
#include "keeper/firewall/access_persistence.h"
