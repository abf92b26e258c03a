/* FORWARD cli/nodes/command_replace.h */
#include "cli/nodes/command_replace.h"
