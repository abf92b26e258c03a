/* FORWARD cli/admin/command_switchover.h */
#include "cli/admin/command_switchover.h"
