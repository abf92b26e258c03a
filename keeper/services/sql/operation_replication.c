/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * operation_replication.c - operations that change which server a standby
 * follows, and which WAL a server retains.
 */
#include <inttypes.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "gauss/files/server_files.h"
#include "gauss/programs/failover.h"
#include "gauss/sessions/recovery.h"
#include "gauss/sessions/slots.h"
#include "gauss/wal/wal_files.h"
#include "keeper/services/sql/operation.h"
#include "lib/why.h"

static bool
is_standby(
    struct operation_context *context, struct moment deadline, struct why *why)
{
	struct server_state state;

	if (!session_state(context->session, deadline, &state, why))
		return false;
	if (operation_is_standby(state.role))
		return true;
	return why_fail(why, "the database runs as %s, which follows nobody",
	    db_role_text(state.role));
}

/*
 * Returns true if the standby was proven to have cut its stream and to follow
 * no primary, and that still holds. The proof lasts until the server is told to
 * follow a primary, or exits.
 */
static bool
refuses_already(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	return context->refused_run != 0 &&
	       context->refused_run == context->run &&
	       operation_observe(context, request, answer) &&
	       answer->seen.is_refusing;
}

/*
 * Makes the standby cut its stream and follow no primary. Reads its WAL
 * position only after that was proven, because the position is final only then.
 */
bool
operation_refuse(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	struct recovery_pause pause = { .may_end = request->prove };
	struct why *why = &answer->why;
	bool refuses;

	if (!is_standby(context, request->deadline, why))
		return false;
	if (refuses_already(context, request, answer))
		return true;
	pause.readers = operation_readers(context);
	refuses = recovery_refuse_all(context->session, request->deadline,
	    startup_thread_find(context->instance), &pause, why);
	answer->has_resumed = pause.has_ended;
	if (!refuses)
		return false;
	context->refused_run = context->run;
	(void)operation_observe(context, request, answer);
	if (answer->seen.is_refusing)
		return true;
	if (why->text[0] == '\0')
		why_set(why, "the database prohibits connections, and yet "
			     "does not say so");
	return false;
}

#define POLL_MS    20
#define RESERVE_MS 500

/*
 * Ends the sessions whose queries block replay, because a standby connects only
 * after it has replayed all its WAL. The new primary's commits may need this
 * standby even if the promotion did not wait for it to disconnect from the old
 * primary.
 */
static void
unblock_replay(struct operation_context *context, struct moment deadline)
{
	struct replay_watch *watch = operation_readers(context);
	struct server_state state;

	while (watch->suspects.n > 0 &&
	       moment_left_ms(deadline, moment_now()) > RESERVE_MS &&
	       session_state(context->session, deadline, &state, NULL) &&
	       !state.receiving) {
		if (replay_watch_tick(
			watch, context->session, deadline, &state, true))
			recovery_end_wake(context->session, deadline);
		(void)poll(NULL, 0, POLL_MS);
	}
}

bool
operation_follow(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	enum session_failure failure;

	context->refused_run = 0;
	if (!operation_connect(
		context, request->deadline, &failure, &answer->why) ||
	    !recovery_follow_one(context->session, request->deadline,
		startup_thread_find(context->instance), request->host,
		request->port, &answer->why))
		return false;
	if (!request->prove)
		return true;
	answer->has_resumed =
	    recovery_is_paused(context->session, request->deadline) &&
	    recovery_resume(context->session, request->deadline);
	unblock_replay(context, request->deadline);
	return true;
}

bool
operation_release(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	enum session_failure failure;

	context->refused_run = 0;
	return operation_connect(
		   context, request->deadline, &failure, &answer->why) &&
	       recovery_follow_any(
		   context->session, request->deadline, &answer->why);
}

/*
 * Checks the role first, because the trigger that turns a cascaded standby into
 * an ordinary one would promote an ordinary standby.
 */
bool
operation_lift_cascade(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	struct server_state state;

	if (!operation_state(context, request->deadline, &state, &answer->why))
		return false;
	if (state.role != ROLE_CASCADE_STANDBY ||
	    failover_lift_cascade(context->instance))
		return true;
	return why_fail(
	    &answer->why, "cannot make the cascade standby an ordinary one");
}

/*
 * Operations on a server's WAL: archiving, the size limit, replication slots
 * and the term.
 */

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
	struct server_state state;

	if (!operation_state(context, request->deadline, &state, why))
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
	char limit[32];

	snprintf(limit, sizeof(limit), "%" PRIu64 "kB", request->limit_kb);
	return session_alter_system(context->session, request->deadline,
	    "max_size_for_xlog_prune", limit, &answer->why);
}

bool
operation_hold_wal(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	static const char name[] = "wal_keep_segments";
	char value[32];

	if (!session_setting(context->session, request->deadline, name, value,
		sizeof(value), &answer->why))
		return false;
	snprintf(value, sizeof(value), "%lu",
	    strtoul(value, NULL, 10) % WAL_HOLD_FILES +
		(request->holds_wal ? WAL_HOLD_FILES : 0));
	return session_alter_system(
	    context->session, request->deadline, name, value, &answer->why);
}

bool
operation_drop_slot(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	return slots_drop_unused(
	    context->session, request->names, request->deadline, &answer->why);
}

/*
 * Writes the term to the server's term_file, and then queries the primary's WAL
 * position, because that query makes a running primary read the file.
 */
bool
operation_raise_term(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	struct why *why = &answer->why;
	struct server_state state;

	if (!operation_state(context, request->deadline, &state, why))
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
