/* FORWARD keeper/pacemaker/removed_nodes.h */
#include "keeper/pacemaker/removed_nodes.h"
