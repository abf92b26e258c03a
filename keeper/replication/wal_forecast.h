/* FORWARD keeper/replication/wal_limit.h */
#include "keeper/replication/wal_limit.h"
