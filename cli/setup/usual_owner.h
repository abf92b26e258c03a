/* FORWARD cli/setup/plan_host.h */
#include "cli/setup/plan_host.h"
