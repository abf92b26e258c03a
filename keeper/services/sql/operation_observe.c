/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * operation_observe.c - operations that find and observe the server, and renew
 * the incarnation that identifies its data.
 */
#include <string.h>

#include "gauss/files/server_files.h"
#include "gauss/instance.h"
#include "gauss/markers/incarnation.h"
#include "gauss/programs/gs_ctl.h"
#include "gauss/programs/process.h"
#include "gauss/programs/shutdown.h"
#include "gauss/sessions/drain.h"
#include "keeper/services/sql/operation.h"

bool
operation_find(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	const struct instance *instance = context->instance;
	pid_t watched = (pid_t)request->since;
	enum build_progress progress;

	if (process_find(instance, &answer->pid) != PROCESS_RUNNING)
		answer->pid = watched != 0 &&
				      process_is_of(instance, watched) &&
				      !shutdown_is_over(
					  instance, watched, request->deadline)
				  ? watched
				  : 0;
	progress = gs_ctl_build_progress(instance, &answer->percent);
	answer->is_building =
	    progress == BUILD_RUNNING || instance_is_half_built(instance);
	if (progress != BUILD_RUNNING)
		answer->percent = -1;
	return true;
}

/*
 * Reads which server the standby follows; returns false only if the session has
 * broken. If openGauss's read_disable_conn_file() fails, as it does for some
 * forms of replconninfo1, seen->following is FOLLOWING_UNKNOWN.
 */
static bool
observe_upstream(struct operation_context *context, struct moment deadline,
    struct db_worker_observation *seen, struct why *why)
{
	if (!recovery_observe_following(
		context->session, deadline, &seen->following, why)) {
		seen->following = FOLLOWING_UNKNOWN;
		return !session_is_broken(context->session);
	}
	seen->is_refusing = seen->following == FOLLOWING_NOBODY &&
			    context->refused_run == context->run &&
			    !seen->state.receiving;
	(void)replay_watch_tick(operation_readers(context), context->session,
	    deadline, &seen->state, false);
	return true;
}

static bool
observe_senders(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	struct db_worker_observation *seen = &answer->seen;
	struct why *why = &answer->why;

	if (!session_senders(context->session, request->deadline, seen->senders,
		&seen->nsenders, why))
		return false;
	return request->since == 0 ||
	       drain_find_old_statement(context->session, request->deadline,
		   request->since, &seen->is_statement_old, &answer->since,
		   why);
}

static bool
observe_server(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	struct db_worker_observation *seen = &answer->seen;
	struct why *why = &answer->why;
	struct moment deadline = request->deadline;

	if (!operation_connect(context, deadline, &seen->failure, why))
		return false;
	/* The session is open, so any failure from here on means that the
	 * server does not answer. */
	seen->failure = SESSION_NO_ANSWER;
	if (!operation_state(context, deadline, &seen->state, why) ||
	    !sync_settings_observe(context->instance, context->session,
		deadline, &seen->sync_settings, why))
		return false;
	if (seen->state.role == ROLE_NORMAL)
		seen->sync_settings.bypasses |= SYNC_SETTINGS_NORMAL_MODE;
	if (operation_is_standby(seen->state.role))
		return observe_upstream(context, deadline, seen, why);
	return observe_senders(context, request, answer);
}

/*
 * Tests whether logins work. On a primary a test begins only with
 * request->survey, which the keeper sets every few seconds but never during a
 * promotion or another operation. Replay may delay a standby's logins for long,
 * so a standby is tested only with request->prove.
 */
static void
observe_logins(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	struct login_watch *logins = &context->logins;
	bool is_primary = answer->seen.state.role == ROLE_PRIMARY;

	if (is_primary ? request->survey : request->prove)
		login_watch_begin(logins, context->instance, !is_primary);
	login_watch_poll(logins, context->session, request->deadline);
	answer->login = logins->result;
	answer->probe_waited = is_primary && answer->login.state == LOGIN_HANGS;
	if (request->prove)
		answer->logged_in_at = logins->answered;
}

/*
 * If the server denies the login, reads its role from the state file instead.
 */
static void
read_role(const struct instance *instance, struct db_worker_observation *seen)
{
	struct state_file state;

	memset(&seen->state, 0, sizeof(seen->state));
	if (seen->failure == SESSION_DENIED &&
	    server_state_file_read(instance, &state) && !state.building)
		seen->state.role = state.role;
}

bool
operation_observe(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	struct db_worker_observation *seen = &answer->seen;

	seen->is_statement_old = true;
	if (observe_server(context, request, answer)) {
		answer->why.text[0] = '\0';
		seen->run = context->run;
		if (operation_is_standby(seen->state.role))
			answer->replayed = recovery_replayed(context->session);
		memcpy(seen->ha_host, context->ha_host, sizeof(seen->ha_host));
		seen->ha_port = context->ha_port;
		if (request->survey)
			(void)survey_make(context->instance, context->session,
			    &seen->state, request->deadline, &answer->survey,
			    answer->fullest, &answer->limits, NULL);
		observe_logins(context, request, answer);
	} else {
		read_role(context->instance, seen);
	}
	seen->incarnation = incarnation_read(context->instance, context->node);
	return true;
}

bool
operation_renew(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	(void)request;
	return incarnation_renew(context->instance, context->node,
	    &answer->incarnation, &answer->why);
}
