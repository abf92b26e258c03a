/* FORWARD keeper/status/status_json.h */
#include "keeper/status/status_json.h"
