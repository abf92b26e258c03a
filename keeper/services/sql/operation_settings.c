/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * operation_settings.c - operations that change the server's settings:
 * synchronous replication, read-only mode and the peers' addresses.
 */
#include <poll.h>
#include <string.h>

#include "gauss/sessions/commit_probe.h"
#include "gauss/sessions/drain.h"
#include "gauss/settings/conf_change.h"
#include "gauss/settings/readdress.h"
#include "keeper/services/sql/operation.h"
#include "lib/text.h"
#include "lib/why.h"

#define NAMES "synchronous_standby_names"

#define SHOW_AGAIN_MS   5
#define RELOAD_AGAIN_MS 300

/*
 * Waits until this session shows the new synchronous_standby_names. The session
 * is older than the change, so that proves that the reload has reached existing
 * sessions. A server that is sending its settings to a standby ignores a
 * reload, so the reload is repeated.
 */
static bool
await_shown(struct operation_context *context, const char *names,
    struct moment deadline, struct why *why)
{
	struct moment reloaded_at = moment_now();
	char shown[DB_WORKER_NAMES_MAX];

	for (;;) {
		if (!session_setting(context->session, deadline, NAMES, shown,
			sizeof(shown), why))
			return false;
		if (strcmp(shown, names) == 0)
			return true;
		if (moment_left_ms(deadline, moment_now()) <= SHOW_AGAIN_MS)
			break;
		if (moment_between_ms(reloaded_at, moment_now()) >=
		    RELOAD_AGAIN_MS) {
			(void)conf_change_reload(context->instance, why);
			reloaded_at = moment_now();
		}
		(void)poll(NULL, 0, SHOW_AGAIN_MS);
	}
	return why_fail(
	    why, NAMES " was set, but the database still has '%s'", shown);
}

/*
 * Sets synchronous_standby_names, normally by ALTER SYSTEM, which is faster. If
 * postgresql.conf is a symbolic link, edits the file instead, because ALTER
 * SYSTEM would replace the link by a file.
 */
static bool
set_names(struct operation_context *context, const char *names,
    struct moment deadline, struct why *why)
{
	const struct instance *instance = context->instance;
	bool done = conf_change_is_link(instance)
			? conf_change(instance, NAMES, names, deadline, why) &&
			      conf_change_reload(instance, why)
			: session_alter_system(
			      context->session, deadline, NAMES, names, why);

	return done && await_shown(context, names, deadline, why);
}

/*
 * Sets synchronous_standby_names to a value that matches no standby, and runs
 * test commits until one waits. A thread of the server enables the waiting only
 * some time after the reload, and a commit can be seen to wait only while no
 * standby can acknowledge it.
 */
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

	return set_names(context, SYNC_SETTINGS_NAMES_CLOSED, deadline,
		   &answer->why) &&
	       commit_probe_probe(context->instance, context->session,
		   probe_end, &answer->probe_waited, &answer->why);
}

/*
 * Opens a new session if a timeout of the test commit has broken the old one.
 * Returns false if that fails, or if the server was restarted meanwhile.
 */
static bool
reconnect(struct operation_context *context, struct moment deadline)
{
	int64_t run = context->run;
	enum session_failure failure;
	struct why why;

	return operation_connect(context, deadline, &failure, &why) &&
	       context->run == run;
}

/*
 * Writes two WAL records 0.1 s apart (commit_probe.h), and then reads the
 * server's clock: by then the reload has reached every session.
 */
static bool
prove_names(struct operation_context *context, struct moment deadline,
    struct db_worker_answer *answer)
{
	return commit_probe_write(
		   context->session, deadline, &answer->mark, &answer->why) &&
	       drain_read_clock(
		   context->session, deadline, &answer->since, &answer->why);
}

bool
operation_mark(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	return commit_probe_mark(
	    context->session, request->deadline, &answer->mark, &answer->why);
}

/*
 * Returns true if the previous request has already set
 * synchronous_standby_names to this value.
 *
 * For a new primary, the keeper sends one request that sets the value, and
 * right afterwards one that also proves it to be in force. The second reload is
 * skipped, because all threads of the server would read their settings again
 * while standbys connect. It is skipped only once, because postgresql.conf may
 * change later. A walsender that has missed the first reload keeps a value that
 * matches no standby, which is safe; reload_stale_senders() finds it.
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
	TEXT_COPY(context->names, names);
}

bool
operation_name(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	struct moment deadline = request->deadline;
	struct why *why = &answer->why;
	struct server_state state;
	bool done, is_primary;

	if (!operation_state(context, deadline, &state, why))
		return false;
	is_primary = state.role == ROLE_PRIMARY;
	if (is_primary && request->prove && !request->from_nothing &&
	    was_set_before(context, request->names, deadline))
		return prove_names(context, deadline, answer);
	done = !is_primary || !request->from_nothing ||
	       close_and_probe(context, request, answer);
	/*
	 * Set the requested synchronous_standby_names even if the test commit
	 * failed, because the setting matches no standby now, and all commits
	 * would keep waiting.
	 */
	if (!done && !reconnect(context, deadline))
		return false;
	if (!set_names(context, request->names, deadline, done ? why : NULL) ||
	    !done)
		return false;
	remember_names(context, request->names);
	return !is_primary || !(request->prove || request->from_nothing) ||
	       (conf_change_reload_again(context->instance, why) &&
		   prove_names(context, deadline, answer));
}

/*
 * Corrects the settings for synchronous commits. Reads them again first,
 * because the keeper's observation may be half a second old.
 */
bool
operation_repair(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	struct moment deadline = request->deadline;
	struct sync_settings settings;

	return sync_settings_observe(context->instance, context->session,
		   deadline, &settings, &answer->why) &&
	       sync_settings_close(context->instance, context->session,
		   deadline, settings.bypasses, &answer->why);
}

#define READ_ONLY WRITE_STOP_SETTING

static bool
is_set(struct operation_context *context, struct moment deadline,
    const char *value, struct why *why)
{
	char shown[16];

	return session_setting(context->session, deadline, READ_ONLY, shown,
		   sizeof(shown), why) &&
	       strcmp(shown, value) == 0;
}

/*
 * Repeats the reload until the server shows the new
 * default_transaction_read_only, because a server that cannot lock its settings
 * at that moment ignores a reload. No session may stay read-only by mistake.
 */
static bool
reload_until_shown(struct operation_context *context, struct moment deadline,
    const char *value, struct why *why)
{
	do {
		if (!conf_change_reload(context->instance, why))
			return false;
		(void)poll(NULL, 0, CONF_CHANGE_RELOADED_MS);
		if (is_set(context, deadline, value, why))
			return strcmp(value, "on") == 0 ||
			       conf_change_reload_again(context->instance, why);
	} while (
	    moment_left_ms(deadline, moment_now()) > CONF_CHANGE_RELOADED_MS);
	return why_fail(why, READ_ONLY " could not be set to %s", value);
}

static bool
set_read_only(struct operation_context *context, struct moment deadline,
    const char *value, struct why *why)
{
	return conf_change(
		   context->instance, READ_ONLY, value, deadline, why) &&
	       reload_until_shown(context, deadline, value, why);
}

bool
operation_read_only_begin(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	return set_read_only(context, request->deadline, "on", &answer->why);
}

bool
operation_read_only_end(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	return set_read_only(context, request->deadline, "off", &answer->why);
}

/*
 * Makes the server read-only unless it already is, and counts the running
 * transactions that began before it became read-only. request->since is the
 * `since` of the previous answer, or 0 in the first request.
 */
bool
operation_read_only_drain(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	struct moment deadline = request->deadline;
	struct why *why = &answer->why;
	char shown[16];

	if (!session_setting(context->session, deadline, READ_ONLY, shown,
		sizeof(shown), why))
		return false;
	if (strcmp(shown, "on") == 0)
		answer->since = request->since;
	else if (!conf_write_stop_begin(context->instance, deadline, why) ||
		 !reload_until_shown(context, deadline, "on", why))
		return false;
	if (answer->since == 0 &&
	    !drain_read_clock(context->session, deadline, &answer->since, why))
		return false;
	return drain_count_transactions(context->session, deadline,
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

	if (!conf_write_stop_end(context->instance, deadline, &is_ending, why))
		return false;
	return !is_ending ||
	       (operation_connect(context, deadline, &failure, why) &&
		   reload_until_shown(context, deadline, "off", why) &&
		   conf_write_stop_unmark(context->instance, deadline, why));
}

static bool
are_hosts(const char *from, const char *to)
{
	return (from[0] != '\0' || to[0] != '\0') &&
	       (from[0] == '\0' || readdress_is_host(from)) &&
	       (to[0] == '\0' || readdress_is_host(to));
}

/* Changes a node's address in the settings (readdress.h). request->names has
 * the old and the new one, separated by a blank; one of them may be empty. */
bool
operation_readdress(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	char hosts[DB_WORKER_NAMES_MAX];
	char *to;

	memcpy(hosts, request->names, sizeof(hosts));
	to = strchr(hosts, ' ');
	if (to != NULL)
		*to++ = '\0';
	if (to != NULL && are_hosts(hosts, to))
		return readdress(context->instance, hosts, to,
		    request->deadline, &answer->why);
	return why_fail(
	    &answer->why, "these are no two addresses: %.128s", request->names);
}
