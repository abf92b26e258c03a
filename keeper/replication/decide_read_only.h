/* FORWARD keeper/replication/read_only.h */
#include "keeper/replication/read_only.h"
