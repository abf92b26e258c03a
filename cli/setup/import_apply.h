/* FORWARD cli/setup/plan_apply.h */
#include "cli/setup/plan_apply.h"
