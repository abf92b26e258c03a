/* FORWARD keeper/replication/port_watch.h */
#include "keeper/replication/port_watch.h"
