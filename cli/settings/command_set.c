/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/arguments.h"
#include "cli/settings/decide_change.h"
#include "cli/settings/rollout.h"
#include "cli/subcommand.h"
#include "cli/tell.h"
#include "lib/why.h"

int
command_set(const struct arguments *arguments)
{
	static struct change change = { .kind = CHANGE_SET };
	struct why why;

	for (unsigned i = 0; i < arguments->noperands; i++) {
		if (!change_add(&change, arguments->operands[i], &why)) {
			(void)tell_failure(&why);
			return STATUS_USAGE;
		}
		if (!decide_change_setting(&change.items[i], &why))
			return tell_failure(&why);
	}
	return rollout_run(arguments, &change);
}
