/* FORWARD keeper/replication/lite.h */
#include "keeper/replication/lite.h"
