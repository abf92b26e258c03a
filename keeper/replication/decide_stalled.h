/* FORWARD keeper/replication/standby_task.h */
#include "keeper/replication/standby_task.h"
