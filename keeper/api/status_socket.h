/* FORWARD keeper/api/keeper_socket.h */
#include "keeper/api/keeper_socket.h"
