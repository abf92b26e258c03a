/* FORWARD keeper/databases.h */
#include "keeper/databases.h"
