/* FORWARD gauss/programs/server_environment.h */
#include "gauss/programs/server_environment.h"
