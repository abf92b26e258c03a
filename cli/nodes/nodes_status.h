/* FORWARD cli/nodes/nodes_observe.h */
#include "cli/nodes/nodes_observe.h"
