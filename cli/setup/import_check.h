/* FORWARD cli/setup/import_plan.h */
#include "cli/setup/import_plan.h"
