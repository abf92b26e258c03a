/* FORWARD keeper/lease/node_lease.h */
#include "keeper/lease/node_lease.h"
