/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/plan/await_rules.h"

#include <poll.h>
#include <stdio.h>

#include "cli/common/inquiry.h"
#include "cli/plan/import_plan.h"
#include "ocf/moment.h"
#include "ocf/why.h"

#define RULES_MS 60000
#define LOOK_MS  500

bool
await_rules(const struct import_plan *plan, struct why *why)
{
	static struct request request;
	struct moment until = moment_after(moment_now(), RULES_MS);

	if (!inquiry_make(REQUEST_CLOSE, plan->database, &request, why))
		return false;
	request.registration.port = plan->rules.port;
	request.registration.ndatabases = plan->rules.nnodes;
	snprintf(request.cause, sizeof(request.cause), "%s", plan->rules.owner);
	while (!inquiry_tell(&request, why)) {
		if (moment_left_ms(until, moment_now()) == 0)
			return false;
		(void)poll(NULL, 0, LOOK_MS);
	}
	return true;
}
