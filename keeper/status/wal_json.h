/* FORWARD keeper/status/warnings.h */
#include "keeper/status/warnings.h"
