/* FORWARD cli/setup/cluster_steps.h */
#include "cli/setup/cluster_steps.h"
