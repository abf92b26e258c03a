/* FORWARD cli/setup/plan.h */
#include "cli/setup/plan.h"
