/* FORWARD gauss/sessions/recovery_end.h */
#include "gauss/sessions/recovery_end.h"
