/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/sql/operation.h"

#include <poll.h>
#include <stdio.h>
#include <string.h>

#include "gauss/files/conf_change.h"
#include "gauss/sessions/commit_probe.h"
#include "gauss/sessions/statement.h"
#include "lib/why.h"

#define NAMES "synchronous_standby_names"

#define SHOW_AGAIN_MS 5
#define TELL_AGAIN_MS 300

/* Waits until this session shows the names: it existed before the change, so
 * the reload has reached sessions. A server that is sending its settings to a
 * standby ignores a reload, so repeat it. */
static bool
await_shown(struct operation_context *context, const char *names,
    struct moment deadline, struct why *why)
{
	struct moment told = moment_now();
	char shown[DB_WORKER_NAMES_MAX];

	for (;;) {
		if (!session_setting(context->session, deadline, NAMES, shown,
			sizeof(shown), why))
			return false;
		if (strcmp(shown, names) == 0)
			return true;
		if (moment_left_ms(deadline, moment_now()) <= SHOW_AGAIN_MS)
			break;
		if (moment_between_ms(told, moment_now()) >= TELL_AGAIN_MS) {
			(void)conf_change_tell(context->instance, why);
			told = moment_now();
		}
		(void)poll(NULL, 0, SHOW_AGAIN_MS);
	}
	why_set(why, NAMES " was set, but the database still has '%s'", shown);
	return false;
}

/* Sets synchronous_standby_names. ALTER SYSTEM is faster, but would replace a
 * symbolic link by a file. */
static bool
set(struct operation_context *context, const char *names,
    struct moment deadline, struct why *why)
{
	const struct instance *instance = context->instance;
	bool done = conf_change_is_link(instance)
			? conf_change(instance, NAMES, names, deadline, why) &&
			      conf_change_tell(instance, why)
			: session_alter_system(
			      context->session, deadline, NAMES, names, why);

	return done && await_shown(context, names, deadline, why);
}

/* Sets names that no standby has, and probes whether a commit waits. A thread
 * of the server decides that some time after the reload, and it can be observed
 * only while no standby could acknowledge. */
static bool
close_and_probe(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	struct moment deadline = request->deadline;
	int64_t probe_ms =
	    request->probe_ms > 0 ? request->probe_ms : DB_WORKER_PROBE_MS;
	struct moment probe_end =
	    moment_earlier(moment_after(moment_now(), probe_ms),
		moment_after(deadline, -probe_ms / 5));

	return set(context, SYNC_SETTINGS_NAMES_CLOSED, deadline,
		   &answer->why) &&
	       commit_probe_probe(context->instance, context->session,
		   probe_end, &answer->probe_waited, &answer->why);
}

/* A timeout of the probe breaks the session. Returns false if there is no new
 * one, or if the server was restarted meanwhile. */
static bool
reconnect(struct operation_context *context, struct moment deadline)
{
	int64_t run = context->run;
	enum session_failure failure;
	struct why why;

	return operation_connect(context, deadline, &failure, &why) &&
	       context->run == run;
}

/* Writes the marks (commit_probe.h), and then reads the server's clock: by then
 * the reload has reached every session. */
static bool
prove(struct operation_context *context, struct moment deadline,
    struct db_worker_answer *answer)
{
	return commit_probe_write(
		   context->session, deadline, &answer->mark, &answer->why) &&
	       statement_clock(
		   context->session, deadline, &answer->since, &answer->why);
}

/*
 * Returns true if the previous request has already set these names. A new
 * primary first receives the names and right afterwards the request for the
 * proof. The second reload is skipped, because all threads of the server would
 * read their settings again while standbys connect. Only once, because the file
 * may change in between.
 */
static bool
was_set_before(struct operation_context *context, const char *names,
    struct moment deadline)
{
	char shown[DB_WORKER_NAMES_MAX];
	struct why why;
	bool was_set = context->named_run != 0 &&
		       context->named_run == context->run &&
		       strcmp(context->names, names) == 0 &&
		       session_setting(context->session, deadline, NAMES, shown,
			   sizeof(shown), &why) &&
		       strcmp(shown, names) == 0;

	context->named_run = 0;
	return was_set;
}

static void
remember_names(struct operation_context *context, const char *names)
{
	context->named_run = context->run;
	snprintf(context->names, sizeof(context->names), "%s", names);
}

bool
operation_name(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	struct moment deadline = request->deadline;
	struct why *why = &answer->why;
	enum session_failure failure;
	struct server_state state;
	bool done, is_primary;

	if (!operation_connect(context, deadline, &failure, why) ||
	    !operation_state(context, deadline, &state, why))
		return false;
	is_primary = state.role == ROLE_PRIMARY;
	if (is_primary && request->prove && !request->from_nothing &&
	    was_set_before(context, request->names, deadline))
		return prove(context, deadline, answer);
	done = !is_primary || !request->from_nothing ||
	       close_and_probe(context, request, answer);
	/* Set them also if the probe failed: the closed names must not stay. */
	if (!done && !reconnect(context, deadline))
		return false;
	if (!set(context, request->names, deadline, done ? why : NULL) || !done)
		return false;
	remember_names(context, request->names);
	return !is_primary || !(request->prove || request->from_nothing) ||
	       prove(context, deadline, answer);
}
