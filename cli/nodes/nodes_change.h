/* FORWARD cli/nodes/command_nodes.h */
#include "cli/nodes/command_nodes.h"
