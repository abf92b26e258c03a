/* FORWARD keeper/request_handler.h */
#include "keeper/request_handler.h"
