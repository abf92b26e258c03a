/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/common/arguments.h"
#include "cli/common/subcommand.h"
#include "cli/pause/pause.h"

int
command_resume(const struct arguments *arguments)
{
	return pause_set(arguments->operand, false);
}
