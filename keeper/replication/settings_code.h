/* FORWARD keeper/replication/settings_exchange.h */
#include "keeper/replication/settings_exchange.h"
