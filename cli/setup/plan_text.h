/* FORWARD cli/setup/command_create.h */
#include "cli/setup/command_create.h"
