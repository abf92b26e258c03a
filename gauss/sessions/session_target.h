/* FORWARD gauss/sessions/session_internal.h */
#include "gauss/sessions/session_internal.h"
