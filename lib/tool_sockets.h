/* FORWARD lib/socket_holder.h */
#include "lib/socket_holder.h"
