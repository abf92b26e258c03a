/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/common/ask_promotion.h"

#include <stdio.h>

#include "cli/common/caller.h"
#include "cli/common/choice.h"
#include "cli/common/follow.h"
#include "cli/common/handover.h"
#include "cli/common/inquiry.h"
#include "cli/common/table.h"
#include "ocf/why.h"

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
