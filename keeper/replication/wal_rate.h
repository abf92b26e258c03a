/* FORWARD keeper/replication/wal_progress.h */
#include "keeper/replication/wal_progress.h"
