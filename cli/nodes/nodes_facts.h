/* FORWARD cli/nodes/decide_nodes.h */
#include "cli/nodes/decide_nodes.h"
