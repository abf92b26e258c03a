/* FORWARD gauss/sessions/session.h */
#include "gauss/sessions/session.h"
