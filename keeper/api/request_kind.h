/* FORWARD keeper/api/request.h */
#include "keeper/api/request.h"
