/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/pooler.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "cli/admin/pooler_console.h"
#include "cli/cluster/selection.h"
#include "cli/cluster/status_lookup.h"
#include "cli/interrupt.h"
#include "cli/remote/remote.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "cli/tool.h"
#include "cpg/group.h"
#include "lib/child.h"
#include "lib/run.h"
#include "lib/why.h"
#include "ocf/pacemaker.h"
#include "protocol/client.h"
#include "protocol/messages.h"

/*
 * Limits on the time since the command's last heartbeat. After TAKE_OVER_MS the
 * guard processes (one on each node) resume the poolers if a primary serves,
 * and after PAUSE_MAX_MS even without a primary. After GIVE_UP_MS they give up
 * on a pooler that does not reply.
 */
#define TAKE_OVER_MS 3000
#define PAUSE_MAX_MS 60000
#define GIVE_UP_MS   900000

/* Default of --wait: how long running transactions may take. */
#define WAIT_S        2
#define REPLY_MS      3000
#define POLL_MS       100
#define RETRY_MS      1000
#define START_MS      30000 /* timeout for starting a guard process */
#define CHECKPOINT_MS 60000
/* How long to wait for further virtual IPs once the first is up.  The wait is
 * limited, because the new primary's zone may have fewer. */
#define ADDRESSES_MS 5000

/*
 * The state of a pause of the PgBouncers. The command has one copy, and so has
 * each guard process, which resumes the poolers if the command dies.
 */
struct pause {
	const char *name, *database; /* as in struct pooler_request */
	unsigned npoolers;
	const char *poolers[POOLERS_MAX];
	/* The connections for sending RESUME.  They are opened before the
	 * pause, because a login may need a query, which the pause would
	 * block. */
	struct pooler_console consoles[POOLERS_MAX];
	unsigned paused; /* a bit for each pooler that is left to resume */

	struct group_member group;
	unsigned nmessages;
	/*
	 * A bit for each pooler that another process has reported as resumed.
	 */
	unsigned resumed;
	struct moment heard_at;

	/* Number of the primary's virtual IPs before the pause. */
	int naddresses;
	struct moment first_address_at;
};

bool
pooler_request_is_valid(const struct pooler_request *request)
{
	unsigned n = 0;

	EACH_ELEMENT (name, request->poolers)
		if (++n > POOLERS_MAX || strlen(name->conninfo) >= CONNINFO_MAX)
			return false;
	return n > 0 && wire_is_name(request->group) &&
	       wire_is_name(request->database);
}

/* Commands to PgBouncer's admin console. */

/* Sends a RESUME command, and returns true if the pooler is not paused
 * afterwards. */
static bool
send_resume(
    struct pooler_console *console, const char *command, struct why *why)
{
	pooler_console_send(console, command);
	return pooler_console_await(console, moment_in(REPLY_MS), why) ==
	       CONSOLE_DONE;
}

/*
 * Checks that the user may pause and resume this pooler, by resuming the
 * console's own database. That has no effect, because this database is never
 * paused.
 */
static bool
check_console(const char *conninfo, struct why *why)
{
	struct pooler_console console;
	bool ok;

	if (strchr(conninfo, '\n') != NULL)
		return why_fail(why, "--pooler: it has more than one line");
	if (!session_conninfo_is_fit(conninfo, why))
		return why_fail_in(why, "--pooler");
	if (!pooler_console_open(conninfo, &console, why))
		return false;
	ok = send_resume(&console, "RESUME pgbouncer", why);
	pooler_console_close(&console);
	if (!ok)
		why_prefix(why,
		    "\"%s\" must name a PgBouncer and one of its admin_users",
		    conninfo);
	return ok;
}

bool
pooler_check(const struct arguments *arguments, struct why *why)
{
	if (arguments->npoolers > 0 && geteuid() != 0)
		return why_fail(why,
		    "--pooler starts a process on every node: run it as root");
	for (unsigned i = 0; i < arguments->npoolers; i++)
		if (!check_console(arguments->poolers[i], why))
			return false;
	return true;
}

static bool
resume_one(struct pause *pause, unsigned i, struct why *why)
{
	struct pooler_console *console = &pause->consoles[i];

	if (send_resume(console, "RESUME", why))
		return true;
	pooler_console_close(console);
	if (pooler_console_open(pause->poolers[i], console, why) &&
	    send_resume(console, "RESUME", why))
		return true;
	/* Close the connection, so that a late reply is not mistaken for that
	 * of the next attempt. */
	pooler_console_close(console);
	return false;
}

/*
 * The Corosync process group through which the command and its guard processes
 * (which resume the poolers if the command dies) communicate.
 */

static void
on_pause_message(
    void *context, uint32_t nodeid, const void *bytes, size_t nbytes)
{
	struct pause *pause = context;
	unsigned paused;

	(void)nodeid;
	if (!fields_decode_bytes(MESSAGE_FORMAT(PACKET_POOLERS, &paused), bytes,
		nbytes, NULL, &paused))
		return;
	pause->nmessages++;
	pause->resumed |= ~paused;
	pause->heard_at = moment_now();
}

/*
 * Receives messages for up to wait_ms. If the connection to Corosync is lost,
 * the function only sleeps, so that a guard process can continue alone.
 */
static void
receive_messages(struct pause *pause, int wait_ms)
{
	struct pollfd fd = { .events = POLLIN };

	fd.fd = pause->group.is_open ? pause->group.fd : -1;
	if (poll(&fd, 1, wait_ms) > 0 && !group_dispatch(&pause->group, NULL))
		group_close(&pause->group);
}

/*
 * Sends the bit mask pause->paused to the process group, and waits until
 * Corosync has delivered the message.
 */
static bool
announce_paused(struct pause *pause, struct why *why)
{
	unsigned char buf[WIRE_HEADER + 4];
	size_t n =
	    MESSAGE_PUT(buf, sizeof(buf), NULL, PACKET_POOLERS, &pause->paused);
	struct moment deadline = moment_in(REPLY_MS);
	unsigned before = pause->nmessages;
	bool is_sent = false;

	while (pause->group.is_open && !moment_has_passed(deadline)) {
		is_sent =
		    is_sent || group_send(&pause->group, buf, n) == GROUP_SENT;
		receive_messages(pause, POLL_MS);
		if (is_sent && pause->nmessages != before)
			return true;
	}
	return why_fail(why, "Corosync delivers no message to the other nodes");
}

/* The steps that both the command and its guard processes use. */

/* Counts the database's virtual IPs that are started on the node.  It queries
 * the CIB, because the packet filter lets no other node connect to a virtual
 * IP. */
static int
count_started_addresses(const char *database, const char *node)
{
	char vips[PACEMAKER_VIPS_PATH_MAX], path[2 * PACEMAKER_VIPS_PATH_MAX];
	const char *const argv[] = { "cibadmin", "--query", "--node-path",
		"--xpath", path, NULL };
	static struct run tool;
	struct why why;
	int n = 0;

	pacemaker_vips_path(database, vips);
	snprintf(path, sizeof(path),
	    "/cib/status/node_state[@uname='%.255s']//lrm_resource[@id=%s/../../@id]"
	    "[lrm_rsc_op[@id=concat(../@id,'_last_0') and @rc-code='0' and @operation!='stop']]",
	    node, vips);
	if (tool_run(argv, &tool, &why))
		for (const char *at = tool.output;
		     (at = strstr(at, "/cib/")) != NULL; at++)
			n++;
	return n;
}

/* Counts the virtual IPs that are started on the primary's node.  Returns -1
 * during a switchover, or if no primary is known. */
static int
count_primary_addresses(const char *database)
{
	struct why why;
	const struct status_database *status = selection_peek(database, &why);
	const struct status_node *primary = status_lookup_primary(status);

	return primary != NULL && !status->has.wish
		   ? count_started_addresses(database, primary->name)
		   : -1;
}

static bool
join_pause(struct pause *pause, struct why *why)
{
	static const struct group_listener listener = { .message =
							    on_pause_message };
	char name[WIRE_NAME_MAX + 16];

	for (unsigned i = 0; i < pause->npoolers; i++)
		if (!pooler_console_open(
			pause->poolers[i], &pause->consoles[i], why))
			return false;
	snprintf(name, sizeof(name), "gaussha-pooler-%s", pause->name);
	(void)group_open(&pause->group, name, &listener, pause, why);
	pause->naddresses = count_primary_addresses(pause->database);
	pause->heard_at = moment_now();
	return pause->group.is_open;
}

/*
 * Returns true if a primary runs and its virtual IPs are up. The poolers must
 * not be resumed earlier: after one refused connection, PgBouncer rejects its
 * clients for the duration of server_login_retry.
 */
static bool
is_served(struct pause *pause)
{
	int n = count_primary_addresses(pause->database);

	if (n > 0 && !moment_is_set(pause->first_address_at))
		pause->first_address_at = moment_now();
	return (n >= 0 && n >= pause->naddresses) ||
	       (n > 0 && moment_has_passed(moment_after(
			     pause->first_address_at, ADDRESSES_MS)));
}

static bool
resume_all(struct pause *pause)
{
	unsigned before = pause->paused;
	struct why why;

	for (unsigned i = 0; i < pause->npoolers; i++) {
		if ((pause->paused & 1u << i) == 0 ||
		    resume_one(pause, i, &why)) {
			pause->paused &= ~(1u << i);
			continue;
		}
		why_prefix(&why,
		    "\"%s\" may still be paused, and the nodes try to resume it for %d minutes",
		    pause->poolers[i], GIVE_UP_MS / 60000);
		(void)output_failure(&why);
	}
	if (pause->paused != before)
		(void)announce_paused(pause, NULL);
	return pause->paused == 0;
}

static void
leave_pause(struct pause *pause)
{
	for (unsigned i = 0; i < pause->npoolers; i++)
		pooler_console_close(&pause->consoles[i]);
	group_close(&pause->group);
}

/*
 * The guard process, which runs on every node and resumes the poolers if the
 * command dies.
 */

enum pooler_guard_verdict
decide_pooler_guard(const struct pooler_guard_facts *facts)
{
	if (facts->is_resumed || facts->silent_ms >= GIVE_UP_MS)
		return POOLER_GUARD_EXIT;
	if (!facts->has_begun || facts->silent_ms < TAKE_OVER_MS)
		return POOLER_GUARD_WAIT;
	return facts->silent_ms < PAUSE_MAX_MS ? POOLER_GUARD_RESUME_IF_SERVED
					       : POOLER_GUARD_RESUME;
}

static void
guard_pause(struct pause *pause)
{
	enum pooler_guard_verdict verdict;

	pause->paused = (1u << pause->npoolers) - 1;
	do {
		receive_messages(pause, POLL_MS);
		pause->paused &= ~pause->resumed;
		verdict = decide_pooler_guard(&(struct pooler_guard_facts){
		    .has_begun = pause->nmessages > 0,
		    .is_resumed = pause->paused == 0,
		    .silent_ms =
			moment_between_ms(pause->heard_at, moment_now()) });
		if ((verdict == POOLER_GUARD_RESUME ||
			(verdict == POOLER_GUARD_RESUME_IF_SERVED &&
			    is_served(pause))) &&
		    !resume_all(pause))
			receive_messages(pause, RETRY_MS);
	} while (verdict != POOLER_GUARD_EXIT);
}

/*
 * The main function of a guard process, which resumes the poolers if the
 * command dies. It first writes to reply_fd why it could not start, or an empty
 * reason on success.
 */
static void
run_guard(struct pause *pause, int reply_fd)
{
	struct why why = { "" };
	sigset_t none;
	bool ok;

	sigemptyset(&none);
	sigprocmask(SIG_SETMASK, &none, NULL);
	ok = join_pause(pause, &why);
	if (ok)
		why.text[0] = '\0';
	if (child_reply(reply_fd, &why, sizeof(why)) && ok)
		guard_pause(pause);
	leave_pause(pause);
	_exit(0);
}

static bool
detach_guard(struct pause *pause, struct why *why)
{
	int ends[2], side = -1;

	if (pipe2(ends, O_CLOEXEC) == 0)
		side = child_detach(
		    "gaussha-pooler", (int *const[]){ &ends[1] }, 1);
	if (side < 0)
		return why_fail(
		    why, "cannot start a process: %s", strerror(errno));
	if (side == 0)
		run_guard(pause, ends[1]);
	close(ends[1]);
	if (!child_receive(&(struct child){ .pid = -1, .fd = ends[0] },
		moment_in(START_MS), why, sizeof(*why)))
		why_set(why, "gaussha-pooler has not started");
	close(ends[0]);
	return why->text[0] == '\0';
}

/*
 * Starts the guard process on this node. On the primary's node, first waits for
 * a checkpoint, so that the clients need not wait for it while the poolers are
 * paused.
 */
static bool
serve_guard(const void *arguments, struct json *data, struct why *why)
{
	const struct pooler_request *request = arguments;
	struct pause pause = { .name = request->group,
		.database = request->database };

	(void)data;
	if (!pooler_request_is_valid(request))
		return why_fail(why, "the request is invalid");
	EACH_ELEMENT (name, request->poolers)
		pause.poolers[pause.npoolers++] = name->conninfo;
	client_await_checkpoint(pause.database, moment_in(CHECKPOINT_MS));
	return detach_guard(&pause, why);
}

const struct envelope_command pooler_guard_command = {
	.name = "pooler-guard",
	.timeout_s = (CHECKPOINT_MS + START_MS) / 1000 + 10,
	.arguments = &pooler_request_table,
	.serve = serve_guard,
};

/* The code that runs in the command itself, not in a guard process. */

static struct pause own_pause;

static bool
start_guards(const struct pause *pause, struct why *why)
{
	static struct remote_nodes nodes;
	struct pooler_name names[POOLERS_MAX];
	const struct pooler_request request = { pause->name, pause->database,
		names };
	bool has_guard = false;

	progress_begin("waiting for a checkpoint before the pooler's pause");
	for (unsigned i = 0; i < pause->npoolers; i++)
		names[i] = (struct pooler_name){
			i + 1 < pause->npoolers ? &names[i + 1] : NULL,
			pause->poolers[i]
		};
	(void)remote_read(&nodes);
	remote_ask_all(&nodes, &pooler_guard_command, &request);
	EACH_REMOTE (node, &nodes) {
		has_guard |= node->has_succeeded;
		if (!node->has_succeeded && node->state != REMOTE_OFFLINE)
			output_line_format(stdout,
			    "warning: %s could not resume the pooler if this command failed: %s",
			    node->name, node->why.text);
	}
	progress_end();
	(void)fflush(stdout);
	return has_guard ||
	       why_fail(why, "no node could resume the pooler after a failure");
}

/* Closes each console whose PAUSE has returned.  A pooler that refuses was
 * paused by another administrator, and must not be resumed. */
static bool
poll_pauses(struct pause *pause, struct pooler_console consoles[],
    const char **ret_busy, struct why *why)
{
	bool ok = true;

	*ret_busy = NULL;
	for (unsigned i = 0; i < pause->npoolers; i++) {
		const char *name = pause->poolers[i];

		if (!pooler_console_is_open(&consoles[i]))
			continue;
		switch (pooler_console_await(
		    &consoles[i], moment_in(POLL_MS), NULL)) {
		case CONSOLE_PENDING:
			*ret_busy = name;
			continue;
		case CONSOLE_LOST:
			ok = why_fail(why,
			    "the pooler \"%s\" has closed the connection",
			    name);
			break;
		case CONSOLE_REFUSED:
			pause->paused &= ~(1u << i);
			ok = why_fail(why,
			    "the pooler \"%s\" is paused already, or is named twice",
			    name);
			break;
		case CONSOLE_DONE:
			break;
		}
		pooler_console_close(&consoles[i]);
	}
	return ok;
}

/* Sends PAUSE to all poolers, and waits up to wait_s.  PAUSE blocks its console
 * until all transactions have ended. */
static bool
pause_all(struct pause *pause, struct pooler_console consoles[],
    unsigned wait_s, struct why *why)
{
	struct moment deadline;
	const char *busy;

	for (unsigned i = 0; i < pause->npoolers; i++)
		if (!pooler_console_open(pause->poolers[i], &consoles[i], why))
			return false;
	pause->paused = (1u << pause->npoolers) - 1;
	if (!announce_paused(pause, why)) {
		pause->paused = 0;
		return false;
	}
	deadline = moment_in((int64_t)wait_s * 1000);
	for (unsigned i = 0; i < pause->npoolers; i++)
		pooler_console_send(&consoles[i], "PAUSE");
	do {
		if (!poll_pauses(pause, consoles, &busy, why) ||
		    !announce_paused(pause, why))
			return false;
		if ((pause->paused & pause->resumed) != 0)
			return why_fail(why,
			    "this command has stalled, so the nodes have resumed the pooler");
	} while (busy != NULL && !moment_has_passed(deadline));
	return busy == NULL ||
	       why_fail(why,
		   "the pooler \"%s\" still has a transaction after %u s, or its pool_mode is session: try again, or allow more time with --wait",
		   busy, wait_s);
}

static bool
end_pause(struct pause *pause)
{
	bool ok = resume_all(pause);

	/*
	 * If the pause has not begun, this message also makes the guard
	 * processes exit.
	 */
	(void)announce_paused(pause, NULL);
	leave_pause(pause);
	interrupt_note(NULL);
	return ok;
}

bool
pooler_pause(
    const struct arguments *arguments, const char *database, struct why *why)
{
	struct pooler_console consoles[POOLERS_MAX] = { { 0 } };
	static char name[WIRE_NAME_MAX];
	struct pause *pause = &own_pause;
	bool ok;

	snprintf(name, sizeof(name), "%lld-%d", (long long)time(NULL),
	    (int)getpid());
	*pause = (struct pause){ .name = name,
		.database = database,
		.npoolers = arguments->npoolers };
	memcpy(pause->poolers, arguments->poolers, sizeof(pause->poolers));
	ok = join_pause(pause, why) && start_guards(pause, why);
	interrupt_note(_("the nodes resume the pooler by themselves"));
	progress_begin("waiting for the pooler's transactions to end");
	ok = ok && pause_all(&own_pause, consoles,
		       arguments->wait_s > 0 ? arguments->wait_s : WAIT_S, why);
	progress_end();
	for (unsigned i = 0; i < pause->npoolers; i++)
		pooler_console_close(&consoles[i]);
	if (ok) {
		output_line(stdout, "the pooler is paused");
		return true;
	}
	(void)end_pause(&own_pause);
	return why_fail_in(why, "there was no switchover");
}

bool
pooler_resume(void)
{
	struct moment deadline = moment_after(own_pause.heard_at, PAUSE_MAX_MS);

	progress_begin("waiting for a primary, to resume the pooler");
	receive_messages(&own_pause, 0);
	while ((own_pause.paused &= ~own_pause.resumed) != 0 &&
	       !is_served(&own_pause) && !moment_has_passed(deadline))
		receive_messages(&own_pause, POLL_MS / 4);
	progress_end();
	if (!end_pause(&own_pause))
		return false;
	output_line(stdout, "the pooler is resumed");
	return true;
}
