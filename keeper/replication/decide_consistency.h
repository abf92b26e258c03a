/* FORWARD keeper/replication/hot_standby.h */
#include "keeper/replication/hot_standby.h"
