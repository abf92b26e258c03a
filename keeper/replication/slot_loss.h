/* FORWARD keeper/replication/replication_slot.h */
#include "keeper/replication/replication_slot.h"
