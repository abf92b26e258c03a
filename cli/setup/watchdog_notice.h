/* FORWARD cli/setup/plan_print.h */
#include "cli/setup/plan_print.h"
