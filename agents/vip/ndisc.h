/* FORWARD agents/vip/arp_ndisc.h */
#include "agents/vip/arp_ndisc.h"
