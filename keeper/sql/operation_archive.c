/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/sql/operation.h"

#include <string.h>

#include "gauss/files/wal_archive.h"
#include "lib/why.h"

static bool
resume(struct operation_context *context,
    const struct db_worker_request *request, struct lsn end,
    struct db_worker_answer *answer)
{
	struct lsn from = { request->position };
	char mode[16];

	if (!session_setting(context->session, request->deadline,
		"archive_mode", mode, sizeof(mode), &answer->why))
		return false;
	if (strcmp(mode, "on") != 0)
		return true;
	if (from.bytes == WAL_ARCHIVE_UNKNOWN)
		from = wal_archive_oldest(context->instance, end);
	answer->mark = from;
	return wal_archive_resume(context->instance, from, end, &answer->why);
}

bool
operation_archive(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	struct why *why = &answer->why;
	enum session_failure failure;
	struct server_state state;

	if (!operation_connect(context, request->deadline, &failure, why) ||
	    !operation_state(context, request->deadline, &state, why))
		return false;
	if (state.role == ROLE_PRIMARY)
		return resume(context, request, state.lsn, answer);
	why_set(why, "the database runs as %s, which archives no WAL",
	    role_text(state.role));
	return false;
}
