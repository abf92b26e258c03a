/* FORWARD keeper/database_manager.h */
#include "keeper/database_manager.h"
