/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/server_start.h"

#include <poll.h>
#include <signal.h>
#include <string.h>
#include <strings.h>

#include "gauss/instance.h"
#include "gauss/programs/owner_process.h"
#include "gauss/programs/process.h"
#include "gauss/programs/shutdown.h"
#include "gauss/sessions/session.h"
#include "gauss/settings/conf_file.h"
#include "lib/await.h"
#include "lib/file.h"
#include "lib/proc_table.h"
#include "lib/run.h"
#include "lib/text.h"
#include "lib/why.h"

/*
 * How long to wait for the keeper to load the packet filter's rules. The keeper
 * retries a failed attempt after 10 s.
 */
#define RULES_MS   20000
#define REQUEST_MS 1000
#define POLL_MS    100
#define RULES_MAX  (512 * 1024)
/* How long gs_ctl may run beyond its own timeout (-t) before it is killed. */
#define GRACE_S 60

#define LISTENERS_MAX 64

/*
 * The settings that make a server listen on TCP, each with the effect of its
 * last assignment.
 */
struct listeners {
	unsigned n;
	struct server_listener {
		char name[CONF_NAME_MAX];
		/*
		 * Why this setting would open a TCP port; "" if its value has
		 * no address.
		 */
		struct why cause;
	} at[LISTENERS_MAX];
};

static void
note_listener(const struct conf_entry *entry, void *context)
{
	struct listeners *listeners = context;
	unsigned i = 0;

	if (strcasestr(entry->name, "listen_addresses") == NULL &&
	    strcasestr(entry->name, "replconninfo") == NULL)
		return;
	while (i < listeners->n &&
	       strcasecmp(listeners->at[i].name, entry->name) != 0)
		i++;
	/*
	 * openGauss knows fewer than LISTENERS_MAX such settings, so it would
	 * reject this file anyway.
	 */
	if (i == LISTENERS_MAX)
		return;
	if (i == listeners->n)
		listeners->n++;
	TEXT_COPY(listeners->at[i].name, entry->name);
	if (entry->value[strspn(entry->value, " ")] == '\0')
		listeners->at[i].cause.text[0] = '\0';
	else
		why_set(&listeners->at[i].cause, "line %u of %.200s sets %s",
		    entry->number, entry->file, entry->name);
}

static bool
opens_no_port(const struct instance *instance, struct why *why)
{
	static struct listeners listeners;

	listeners.n = 1;
	listeners.at[0] = (struct server_listener){ "listen_addresses",
		{ "listen_addresses has its default" } };
	conf_walk(instance, "postgresql.conf", note_listener, &listeners);
	for (unsigned i = 0; i < listeners.n; i++)
		if (listeners.at[i].cause.text[0] != '\0')
			return why_fail(why,
			    "the server is not started, because other users could reach it by TCP: %.300s",
			    listeners.at[i].cause.text);
	return true;
}

bool
decide_server_is_filtered(const struct server_ports *ports, const char *rules)
{
	/* "port" matches both "dport" and "sport". */
	return strstr(rules,
		   ports->closure == SERVER_CLOSED_TO_USERS
		       ? PATH_OF("dport %u-%u ", ports->port, ports->port + 1)
		       : PATH_OF("port %u ", ports->port + 1)) != NULL;
}

/*
 * Returns true if the packet filter protects the server's ports. Reads the
 * rules from the kernel, because they remain while the keeper is stopped.
 */
static bool
is_filtered(const struct server_ports *ports, struct moment deadline)
{
	static const char *const argv[] = { "nft", "-nn", "list", "table",
		"inet", SERVER_FILTER_TABLE, NULL };
	static char rules[RULES_MAX];
	static struct run nft;

	nft = (struct run){ .argv = argv,
		.deadline = deadline,
		.buffer = rules,
		.buffer_size = sizeof(rules) };
	return run(&nft, NULL) && decide_server_is_filtered(ports, rules);
}

static bool
await_filter(
    const struct server_ports *ports, struct moment deadline, struct why *why)
{
	struct moment until = moment_within(deadline, RULES_MS);
	struct moment requested_at = MOMENT_UNSET;

	while (ports->closure != SERVER_PORTS_UNCHANGED &&
	       !is_filtered(ports, until)) {
		if (moment_has_passed(until))
			return why_fail(why,
			    "the packet filter does not close the ports %u and %u, so the server is not started: check that gausshad runs and nft works on this node, or turn the filter off with local_access=all replication_access=all",
			    ports->port, ports->port + 1);
		if (ports->request_rules != NULL &&
		    !moment_is_recent(requested_at, REQUEST_MS, moment_now())) {
			ports->request_rules(ports->context);
			requested_at = moment_now();
		}
		(void)poll(NULL, 0, POLL_MS);
	}
	return true;
}

bool
server_start_closed(const struct server_ports *ports, struct run *command,
    const struct server_detached *detached, struct why *why)
{
	if (ports->closure == SERVER_WITHOUT_TCP
		? !opens_no_port(ports->instance, why)
		: !await_filter(ports, command->deadline, why))
		return false;
	if (detached == NULL)
		return run(command, why);
	return run_detached(
	    command, detached->output_path, detached->ret_pid, why);
}

bool
server_start_alone(const struct instance *instance, const char *log,
    unsigned wait_s, struct why *why)
{
	const struct server_ports ports = { .closure = SERVER_WITHOUT_TCP,
		.instance = instance };
	char program[OWNER_RUN_PROGRAM_MAX];
	const char *argv[] = { "gs_ctl", "start", "-D", instance->datadir, "-l",
		PATH_OF("%s/%s", instance->datadir, log), "-t",
		PATH_OF("%u", wait_s), NULL };
	struct run command;

	owner_run_prepare(instance, argv,
	    moment_in((int64_t)(wait_s + GRACE_S) * 1000), program, &command);
	return server_start_closed(&ports, &command, NULL, why);
}

#define STOP_POLL_MS  50
#define LOGIN_MS      10000
#define CHECKPOINT_MS 600000
#define SETTLE_MS     5000
/*
 * A fast shutdown counts as hung after the server's threads have been idle for
 * this long. A checkpoint is run just before, so the shutdown has little to
 * write.
 */
#define FAST_MS 30000
/* The longest wait for a shutdown that is slow but still makes progress. */
#define BUSY_MS      300000
#define IMMEDIATE_MS 10000
#define KILL_MS      60000

bool
server_stop_is_needed(const struct instance *instance)
{
	pid_t pid;
	const enum process_presence presence = process_find(instance, &pid);

	return presence == PROCESS_STRAY ? process_runs_server(instance)
					 : presence != PROCESS_ABSENT;
}

static bool
await_exit(const struct instance *instance, int64_t ms)
{
	const struct moment deadline = moment_in(ms);

	while (server_stop_is_needed(instance))
		if (!await_again(deadline, STOP_POLL_MS))
			return false;
	return true;
}

/* Writes a checkpoint, so that the shutdown is short. The postmaster accepts a
 * connection only between its other tasks, so the login also proves that it has
 * started a primary's threads. */
static void
write_checkpoint(const struct instance *instance)
{
	static struct instance running;
	SCOPED_SESSION *session = NULL;
	struct moment deadline = moment_in(LOGIN_MS);

	running = *instance;
	if (!instance_follow_server(&running))
		return;
	session = session_open(&running, deadline, NULL, NULL);
	if (session != NULL && session_execute(session, deadline,
				   "set statement_timeout = 0", NULL))
		(void)session_execute(
		    session, moment_in(CHECKPOINT_MS), "checkpoint", NULL);
}

/* Waits until no thread is runnable: a thread that sleeps has finished
 * starting, and will not miss the shutdown request. */
static void
await_threads(pid_t postmaster)
{
	const struct moment deadline = moment_in(SETTLE_MS);

	while (proc_has_thread_in(postmaster, "R"))
		if (!await_again(deadline, STOP_POLL_MS))
			break;
	(void)shutdown_await_moment(postmaster, moment_in(SETTLE_MS));
}

/*
 * Waits for the server to exit; returns false if its shutdown hangs or exceeds
 * BUSY_MS. On a busy host a shutdown is merely slow, so only the time in which
 * all threads sleep counts towards FAST_MS.
 */
static bool
await_shutdown(const struct instance *instance, pid_t postmaster)
{
	const struct moment deadline = moment_in(BUSY_MS);
	int64_t idle_ms = 0;

	while (!await_exit(instance, STOP_POLL_MS)) {
		if (!proc_has_thread_in(postmaster, "RD"))
			idle_ms += STOP_POLL_MS;
		if (idle_ms >= FAST_MS || moment_has_passed(deadline))
			return false;
	}
	return true;
}

static bool
stop_fast(const struct instance *instance)
{
	pid_t postmaster;

	if (process_find(instance, &postmaster) != PROCESS_RUNNING)
		return false;
	write_checkpoint(instance);
	await_threads(postmaster);
	return process_signal_server(instance, SIGINT) &&
	       await_shutdown(instance, postmaster);
}

/*
 * SIGKILL is the last resort, because the server's shared memory then stays
 * allocated until a server starts on the same port.
 */
bool
server_stop_alone(
    const struct instance *instance, enum server_stop how, struct why *why)
{
	if (!server_stop_is_needed(instance) ||
	    (how == SERVER_STOP_CLEANLY && stop_fast(instance)))
		return true;
	if (process_signal_server(instance, SIGQUIT) &&
	    await_exit(instance, IMMEDIATE_MS))
		return true;
	return process_kill_all(instance, moment_in(KILL_MS), why) &&
	       (await_exit(instance, KILL_MS) ||
		   why_fail(why, "the server in %.300s does not stop",
		       instance->datadir));
}
