/* FORWARD cli/admin/command_restart.h */
#include "cli/admin/command_restart.h"
