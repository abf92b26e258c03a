/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/ask_promotion.h"

#include <stdio.h>

#include "cli/admin/handover.h"
#include "cli/caller.h"
#include "cli/choice.h"
#include "cli/follow.h"
#include "cli/inquiry.h"
#include "cli/table.h"
#include "lib/why.h"

bool
ask_promotion(const struct choice *choice, enum request_kind kind,
    const char *node, const char *what, unsigned timeout_s, struct why *why)
{
	static struct request request;
	struct handover handover = handover_begin(choice->database, node);

	if (!choice_request(choice, kind, node, &request, why))
		return false;
	caller_cause(what, request.cause, sizeof(request.cause));
	if (!inquiry_tell(&request, why))
		return false;
	table_say(stdout, why->text);
	/* After a forced promotion the new primary has no standbys yet, so do
	 * not wait for them. */
	return follow_handover(&handover,
	    kind == REQUEST_FORCE ? HANDOVER_NAMED : HANDOVER_DONE,
	    choice->name, timeout_s, why);
}
