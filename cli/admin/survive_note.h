/* FORWARD cli/admin/command_survive.h */
#include "cli/admin/command_survive.h"
