/* FORWARD cli/upgrade/upgrade_node.h */
#include "cli/upgrade/upgrade_node.h"
