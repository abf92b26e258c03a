/* FORWARD keeper/replication/syncrep.h */
#include "keeper/replication/syncrep.h"
