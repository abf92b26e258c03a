/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/db_worker/operation.h"

#include "gauss/files/wal_archive.h"
#include "ocf/why.h"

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
		return wal_archive_resume(context->instance,
		    (struct lsn){ request->position }, state.lsn, why);
	why_set(why, "the database runs as %s, which archives no WAL",
	    role_text(state.role));
	return false;
}
