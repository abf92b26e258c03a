/* FORWARD gauss/sessions/server_text.h */
#include "gauss/sessions/server_text.h"
