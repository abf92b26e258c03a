/* FORWARD keeper/api/client.h */
#include "keeper/api/client.h"
