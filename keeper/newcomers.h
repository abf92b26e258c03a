/* FORWARD keeper/server.h */
#include "keeper/server.h"
