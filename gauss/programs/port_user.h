/* FORWARD gauss/programs/server_sockets.h */
#include "gauss/programs/server_sockets.h"
