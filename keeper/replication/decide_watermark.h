/* FORWARD keeper/replication/own_data.h */
#include "keeper/replication/own_data.h"
