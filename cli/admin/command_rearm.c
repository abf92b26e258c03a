/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>

#include "cli/arguments.h"
#include "cli/cluster/selection.h"
#include "cli/driver.h"
#include "cli/follow.h"
#include "cli/interrupt.h"
#include "cli/subcommand.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "lib/why.h"

/*
 * How long gaussha rearm repeats its request to allow the next failover with
 * mode=lite. The keepers refuse the request until the new
 * synchronous_standby_names are in effect, which takes some seconds.
 */
#define STORED_S 20

int
command_rearm(const struct arguments *arguments)
{
	struct selection selection;
	struct why why;
	bool ok;

	if (driver_only_describes(
		arguments, _("This would allow the next failover.")))
		return 0;
	if (!selection_open(arguments->operand, &selection, &why))
		return output_failure(&why);
	interrupt_advise(
	    "gaussha status shows whether the next failover is allowed");
	progress_begin("waiting for the keepers to allow the next failover");
	ok = follow_rearm(selection.name, STORED_S, &why);
	progress_end();
	if (ok)
		language_print(stdout,
		    "%s is armed: its standby takes over once, if its primary is lost\n",
		    selection.name);
	selection_close(&selection);
	return ok ? 0 : output_failure(&why);
}
