/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>
#include <string.h>

#include "cli/arguments.h"
#include "cli/settings/change.h"
#include "cli/settings/rollout.h"
#include "cli/subcommand.h"
#include "cli/tell.h"
#include "lib/why.h"

/* The rule may be one operand, or one for each column. */
static bool
parse_operands(const struct arguments *arguments, struct change *ret_change,
    struct why *why)
{
	bool adds = strcmp(arguments->operand, "add") == 0;
	char rule[CHANGE_OPERAND_MAX] = "";

	if (!adds && strcmp(arguments->operand, "remove") != 0) {
		why_set(why,
		    "hba takes add or remove before the rule, not \"%.200s\"",
		    arguments->operand);
		return false;
	}
	for (unsigned i = 1; i < arguments->noperands; i++) {
		size_t n = strlen(rule);

		snprintf(
		    rule + n, sizeof(rule) - n, "%s ", arguments->operands[i]);
	}
	ret_change->kind = adds ? CHANGE_ADD : CHANGE_REMOVE;
	return change_add(ret_change, rule, why);
}

int
command_hba(const struct arguments *arguments)
{
	static struct change change;
	struct why why;

	if (parse_operands(arguments, &change, &why))
		return rollout_run(arguments, &change);
	(void)tell_failure(&why);
	return STATUS_USAGE;
}
