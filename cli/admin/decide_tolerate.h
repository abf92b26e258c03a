/* FORWARD cli/admin/command_tolerate.h */
#include "cli/admin/command_tolerate.h"
