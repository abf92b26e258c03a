/* FORWARD keeper/database.h */
#include "keeper/database.h"
