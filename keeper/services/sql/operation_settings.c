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
await_shown(struct operation *op, const char *names, struct why *why)
{
	struct moment reloaded_at = moment_now();
	char shown[DB_WORKER_NAMES_MAX];

	for (;;) {
		if (!session_setting(op->session, op->deadline, NAMES, shown,
			sizeof(shown), why))
			return false;
		if (strcmp(shown, names) == 0)
			return true;
		if (moment_until_ms(op->deadline) <= SHOW_AGAIN_MS)
			break;
		if (moment_between_ms(reloaded_at, moment_now()) >=
		    RELOAD_AGAIN_MS) {
			(void)conf_change_reload(op->instance, why);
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
set_names(struct operation *op, const char *names, struct why *why)
{
	const struct instance *instance = op->instance;
	bool done =
	    conf_change_is_link(instance)
		? conf_change(instance, NAMES, names, op->deadline, why) &&
		      conf_change_reload(instance, why)
		: session_alter_system(
		      op->session, op->deadline, NAMES, names, why);

	return done && await_shown(op, names, why);
}

/*
 * Sets synchronous_standby_names to a value that matches no standby, and runs
 * test commits until one waits. A thread of the server enables the waiting only
 * some time after the reload, and a commit can be seen to wait only while no
 * standby can acknowledge it.
 */
static bool
close_and_probe(struct operation *op)
{
	int64_t probe_ms = op->request->probe_ms > 0 ? op->request->probe_ms
						     : DB_WORKER_PROBE_MS;
	struct moment probe_end = moment_earlier(
	    moment_in(probe_ms), moment_after(op->deadline, -probe_ms / 5));

	return set_names(op, SYNC_SETTINGS_NAMES_CLOSED, op->why) &&
	       commit_probe_probe(op->instance, op->session, probe_end,
		   &op->answer->probe_waited, op->why);
}

/*
 * Opens a new session if a timeout of the test commit has broken the old one.
 * Returns false if that fails, or if the server was restarted meanwhile.
 */
static bool
reconnect(struct operation *op)
{
	int64_t run = op->run;
	struct why why;

	return operation_connect(op, &why) && op->run == run;
}

/*
 * Writes two WAL records 0.1 s apart (commit_probe.h), and then reads the
 * server's clock: by then the reload has reached every session.
 */
static bool
prove_names(struct operation *op)
{
	return commit_probe_write(
		   op->session, op->deadline, &op->answer->mark, op->why) &&
	       drain_read_clock(
		   op->session, op->deadline, &op->answer->since, op->why);
}

bool
operation_mark(struct operation *op)
{
	return commit_probe_mark(
	    op->session, op->deadline, &op->answer->mark, op->why);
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
was_set_before(struct operation *op, const char *names)
{
	char shown[DB_WORKER_NAMES_MAX];
	struct why why;
	bool was_set = op->named_run != 0 && op->named_run == op->run &&
		       strcmp(op->names, names) == 0 &&
		       session_setting(op->session, op->deadline, NAMES, shown,
			   sizeof(shown), &why) &&
		       strcmp(shown, names) == 0;

	op->named_run = 0;
	return was_set;
}

bool
operation_name(struct operation *op)
{
	struct server_state state;
	bool done, is_primary;

	if (!operation_state(op, &state))
		return false;
	is_primary = state.role == ROLE_PRIMARY;
	if (is_primary && op->request->prove && !op->request->from_nothing &&
	    was_set_before(op, op->request->names))
		return prove_names(op);
	done = !is_primary || !op->request->from_nothing || close_and_probe(op);
	/*
	 * Set the requested synchronous_standby_names even if the test commit
	 * failed, because the setting matches no standby now, and all commits
	 * would keep waiting.
	 */
	if (!done && !reconnect(op))
		return false;
	if (!set_names(op, op->request->names, done ? op->why : NULL) || !done)
		return false;
	op->named_run = op->run;
	TEXT_COPY(op->names, op->request->names);
	return !is_primary ||
	       !(op->request->prove || op->request->from_nothing) ||
	       (conf_change_reload_again(op->instance, op->why) &&
		   prove_names(op));
}

/*
 * Corrects the settings for synchronous commits. Reads them again first,
 * because the keeper's observation may be half a second old.
 */
bool
operation_repair(struct operation *op)
{
	struct sync_settings settings;

	return sync_settings_observe(op->instance, op->session, op->deadline,
		   &settings, op->why) &&
	       sync_settings_close(op->instance, op->session, op->deadline,
		   settings.bypasses, op->why);
}

#define READ_ONLY WRITE_STOP_SETTING

/*
 * Repeats the reload until the server shows the new
 * default_transaction_read_only, because a server that cannot lock its settings
 * at that moment ignores a reload. No session may stay read-only by mistake.
 */
static bool
reload_until_shown(struct operation *op, const char *value)
{
	char shown[16];

	do {
		if (!conf_change_reload(op->instance, op->why))
			return false;
		(void)poll(NULL, 0, CONF_CHANGE_RELOADED_MS);
		if (session_setting(op->session, op->deadline, READ_ONLY, shown,
			sizeof(shown), op->why) &&
		    strcmp(shown, value) == 0)
			return strcmp(value, "on") == 0 ||
			       conf_change_reload_again(op->instance, op->why);
	} while (moment_until_ms(op->deadline) > CONF_CHANGE_RELOADED_MS);
	return why_fail(op->why, READ_ONLY " could not be set to %s", value);
}

static bool
set_read_only(struct operation *op, const char *value)
{
	return conf_change(
		   op->instance, READ_ONLY, value, op->deadline, op->why) &&
	       reload_until_shown(op, value);
}

bool
operation_read_only_begin(struct operation *op)
{
	return set_read_only(op, "on");
}

bool
operation_read_only_end(struct operation *op)
{
	return set_read_only(op, "off");
}

/*
 * Makes the server read-only unless it already is, and counts the running
 * transactions that began before it became read-only. request->since is the
 * `since` of the previous answer, or 0 in the first request.
 */
bool
operation_read_only_drain(struct operation *op)
{
	char shown[16];

	if (!session_setting(op->session, op->deadline, READ_ONLY, shown,
		sizeof(shown), op->why))
		return false;
	if (strcmp(shown, "on") == 0)
		op->answer->since = op->request->since;
	else if (!conf_write_stop_begin(op->instance, op->deadline, op->why) ||
		 !reload_until_shown(op, "on"))
		return false;
	if (op->answer->since == 0 &&
	    !drain_read_clock(
		op->session, op->deadline, &op->answer->since, op->why))
		return false;
	return drain_count_transactions(op->session, op->deadline,
	    op->answer->since, &op->answer->ntransactions, op->why);
}

bool
operation_read_only_end_drain(struct operation *op)
{
	bool is_ending;

	if (!conf_write_stop_end(
		op->instance, op->deadline, &is_ending, op->why))
		return false;
	return !is_ending ||
	       (operation_connect(op, op->why) &&
		   reload_until_shown(op, "off") &&
		   conf_write_stop_unmark(op->instance, op->deadline, op->why));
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
operation_readdress(struct operation *op)
{
	char hosts[DB_WORKER_NAMES_MAX];
	char *to;

	memcpy(hosts, op->request->names, sizeof(hosts));
	to = strchr(hosts, ' ');
	if (to != NULL)
		*to++ = '\0';
	if (to != NULL && are_hosts(hosts, to))
		return readdress(
		    op->instance, hosts, to, op->deadline, op->why);
	return why_fail(
	    op->why, "these are no two addresses: %.128s", op->request->names);
}
