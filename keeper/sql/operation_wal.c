/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * operation_wal.c - operations on a server's WAL: archiving, the size limit,
 * replication slots and the term.
 */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "gauss/files/server_files.h"
#include "gauss/files/wal_files.h"
#include "gauss/sessions/slots.h"
#include "keeper/sql/operation.h"
#include "lib/why.h"

static bool
resume_archiving(struct operation_context *context,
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
		return resume_archiving(context, request, state.lsn, answer);
	return why_fail(why, "the database runs as %s, which archives no WAL",
	    db_role_text(state.role));
}

bool
operation_limit_wal(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	enum session_failure failure;
	char limit[32];

	snprintf(limit, sizeof(limit), "%" PRIu64 "kB", request->limit_kb);
	return operation_connect(
		   context, request->deadline, &failure, &answer->why) &&
	       session_alter_system(context->session, request->deadline,
		   "max_size_for_xlog_prune", limit, &answer->why);
}

bool
operation_drop_slot(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	enum session_failure failure;

	return operation_connect(
		   context, request->deadline, &failure, &answer->why) &&
	       slots_drop_unused(context->session, request->names,
		   request->deadline, &answer->why);
}

/* Writes the term to a file, and then requests the primary's position, because
 * the primary reads the file at that moment. */
bool
operation_raise_term(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	struct why *why = &answer->why;
	enum session_failure failure;
	struct server_state state;

	if (!operation_connect(context, request->deadline, &failure, why) ||
	    !operation_state(context, request->deadline, &state, why))
		return false;
	if (state.role != ROLE_PRIMARY)
		return why_fail(why,
		    "the database runs as %s: only a primary takes a "
		    "term so",
		    db_role_text(state.role));
	if (!server_term_file_write(context->instance, request->term, why) ||
	    !operation_state(context, request->deadline, &state, why))
		return false;
	if (state.term >= request->term)
		return true;
	return why_fail(why,
	    "the database has the term %" PRIu64 " and not %" PRIu64,
	    state.term, request->term);
}
