/* FORWARD keeper/replication/peer_entries.h */
#include "keeper/replication/peer_entries.h"
