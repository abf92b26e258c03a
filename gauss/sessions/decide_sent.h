/* FORWARD gauss/sessions/drain.h */
#include "gauss/sessions/drain.h"
