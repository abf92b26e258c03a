/* FORWARD cli/admin/command_run.h */
#include "cli/admin/command_run.h"
