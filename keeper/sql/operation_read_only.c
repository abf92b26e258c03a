/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/sql/operation.h"

#include <poll.h>
#include <string.h>

#include "gauss/files/conf_change.h"
#include "gauss/files/write_stop.h"
#include "gauss/sessions/statement.h"
#include "lib/why.h"

#define SETTING WRITE_STOP_SETTING
/* Time for the server to read its settings and to inform its sessions. */
#define RELOADED_MS 100

static bool
is_set(struct operation_context *context, struct moment deadline,
    const char *value, struct why *why)
{
	char shown[16];

	return session_setting(context->session, deadline, SETTING, shown,
		   sizeof(shown), why) &&
	       strcmp(shown, value) == 0;
}

/* Reloads until the server shows the value, because a server that cannot lock
 * its settings at that moment ignores a reload. */
static bool
reload(struct operation_context *context, struct moment deadline,
    const char *value, struct why *why)
{
	do {
		if (!conf_change_tell(context->instance, why))
			return false;
		(void)poll(NULL, 0, RELOADED_MS);
		if (is_set(context, deadline, value, why))
			return true;
	} while (moment_left_ms(deadline, moment_now()) > RELOADED_MS);
	why_set(why, SETTING " could not be set to %s", value);
	return false;
}

static bool
set(struct operation_context *context, struct moment deadline,
    const char *value, struct why *why)
{
	enum session_failure failure;

	return operation_connect(context, deadline, &failure, why) &&
	       conf_change(context->instance, SETTING, value, deadline, why) &&
	       reload(context, deadline, value, why);
}

bool
operation_read_only_begin(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	return set(context, request->deadline, "on", &answer->why);
}

bool
operation_read_only_end(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	return set(context, request->deadline, "off", &answer->why);
}

/* request->since is that of the previous answer, or 0. A server that is already
 * read-only keeps its setting. */
bool
operation_read_only_drain(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	struct moment deadline = request->deadline;
	struct why *why = &answer->why;
	enum session_failure failure;
	char shown[16];

	if (!operation_connect(context, deadline, &failure, why) ||
	    !session_setting(
		context->session, deadline, SETTING, shown, sizeof(shown), why))
		return false;
	if (strcmp(shown, "on") == 0)
		answer->since = request->since;
	else if (!write_stop_begin(context->instance, deadline, why) ||
		 !reload(context, deadline, "on", why))
		return false;
	if (answer->since == 0 &&
	    !statement_clock(context->session, deadline, &answer->since, why))
		return false;
	return statement_count_transactions(context->session, deadline,
	    answer->since, &answer->ntransactions, why);
}

bool
operation_read_only_end_drain(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	struct moment deadline = request->deadline;
	struct why *why = &answer->why;
	enum session_failure failure;
	bool is_ending;

	if (!write_stop_end(context->instance, deadline, &is_ending, why))
		return false;
	return !is_ending ||
	       (operation_connect(context, deadline, &failure, why) &&
		   reload(context, deadline, "off", why) &&
		   write_stop_unmark(context->instance, deadline, why));
}
