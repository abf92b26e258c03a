/* FORWARD keeper/electors_update.h */
#include "keeper/electors_update.h"
