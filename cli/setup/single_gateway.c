/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/single_gateway.h"

#include <stdio.h>
#include <unistd.h>

#include "cli/admin/command_declare.h"
#include "cli/arguments.h"
#include "cli/setup/plan.h"
#include "cli/terminal/language.h"
#include "cli/terminal/summary.h"

static void
add_step(struct plan *plan)
{
	plan_step_begin(plan, "gaussha quorum declare single --yes")->why =
	    _("You declare that the gateway is a single device");
}

bool
single_gateway_plan(const struct arguments *arguments,
    const struct declaration *device, struct plan *plan, struct why *why)
{
	if (!arguments->single_gateway)
		return true;
	if (!decide_declaration_allowed(device, why)) {
		why_prefix(why, "--single-gateway is refused");
		return false;
	}
	if (plan->nsteps > 0 || !device->is_single || !declare_is_everywhere())
		add_step(plan);
	return true;
}

void
single_gateway_offer(const struct arguments *arguments,
    const struct declaration *device, bool asks, struct plan *plan)
{
	bool is_single;

	if (arguments->single_gateway || device->is_single ||
	    !device->has_vote || !decide_declaration_allowed(device, NULL))
		return;
	declare_explain(device->gateways);
	/* The answer is not "yes", which a user or script may type out of
	 * habit. */
	is_single =
	    asks && isatty(STDIN_FILENO) &&
	    summary_prompt(
		_("Type single to declare that, or press Enter for the default:"),
		"single");
	clearerr(stdin);
	if (is_single)
		add_step(plan);
	else
		language_print(stdout,
		    "# The default applies. To declare it later: gaussha quorum declare single\n");
}
