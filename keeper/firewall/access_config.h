/* FORWARD keeper/firewall/access_cib.h */
#include "keeper/firewall/access_cib.h"
