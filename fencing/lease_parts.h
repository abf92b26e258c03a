/* FORWARD fencing/lease.h */
#include "fencing/lease.h"
