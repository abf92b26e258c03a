/* FORWARD keeper/firewall/access_facts.h */
#include "keeper/firewall/access_facts.h"
