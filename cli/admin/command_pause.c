/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/pause.h"
#include "cli/arguments.h"
#include "cli/subcommand.h"

int
command_pause(const struct arguments *arguments)
{
	return pause_set(arguments->operand, true);
}
