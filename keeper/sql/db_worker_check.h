/* FORWARD keeper/sql/db_worker.h */
#include "keeper/sql/db_worker.h"
