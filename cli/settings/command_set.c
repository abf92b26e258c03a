/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/common/arguments.h"
#include "cli/common/subcommand.h"
#include "cli/common/tell.h"
#include "cli/settings/decide_change.h"
#include "cli/settings/rollout.h"
#include "ocf/why.h"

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
