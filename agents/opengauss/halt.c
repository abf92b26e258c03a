/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/halt.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/param.h>
#include <unistd.h>

#include "agents/opengauss/keeper.h"
#include "agents/opengauss/observe.h"
#include "agents/opengauss/saved_state.h"
#include "gauss/files/unlogged_files.h"
#include "gauss/programs/death.h"
#include "gauss/programs/gs_ctl.h"
#include "gauss/programs/process.h"
#include "gauss/programs/shutdown.h"
#include "gauss/sessions/drain.h"
#include "gauss/sessions/session.h"
#include "lib/await.h"
#include "lib/file.h"
#include "lib/log.h"
#include "lib/process_watch.h"
#include "protocol/params.h"

enum end
decide_end(const struct drain *drain)
{
	if (drain->nsenders == 0 || drain->end.bytes == 0 ||
	    !drain->repairs_pages)
		return END_SHUT_DOWN;
	if (drain->nclients > 0)
		return END_CLIENTS_FIRST;
	return decide_sent(drain->senders, drain->nsenders, drain->end)
		   ? END_KILL
		   : END_LATER;
}

enum patience
decide_patience(const struct memory *memory, unsigned tries)
{
	if (memory->slow >= tries)
		return PATIENCE_NONE;
	return memory->hangs >= tries ? PATIENCE_SHORT : PATIENCE_FULL;
}

/*
 * Timeout for draining a primary: disconnecting its clients and waiting until
 * the standbys have all WAL. After the timeout the server is shut down instead
 * of killed, which takes a little more than twice this time.
 */
#define DRAIN_MS      250
#define DRAIN_POLL_MS 3
/*
 * The server is killed only within this time after its state was read. That is
 * too short for a client to log in and commit without waiting for a standby.
 * Commits that do wait for a standby are safe whenever the server is killed.
 */
#define FRESH_MS 10

/* Returns true if the server can be killed now without data loss. After false
 * it must be shut down; its clients may have been disconnected already. */
static bool
await_drained(const struct instance *instance, struct moment deadline)
{
	struct moment until = moment_within(deadline, DRAIN_MS);
	SCOPED_SESSION *session = session_open(instance, until, NULL, NULL);
	enum end end = session != NULL ? END_LATER : END_SHUT_DOWN;
	struct drain drain;

	while (end != END_KILL && end != END_SHUT_DOWN &&
	       !moment_has_passed(until)) {
		end = drain_observe(session, until, &drain, NULL)
			  ? decide_end(&drain)
			  : END_SHUT_DOWN;
		if (end == END_KILL &&
		    moment_between_ms(drain.seen, moment_now()) > FRESH_MS)
			end = END_LATER;
		if (end == END_CLIENTS_FIRST &&
		    !drain_end_clients(session, until, NULL))
			end = END_SHUT_DOWN;
		if (end == END_LATER || end == END_CLIENTS_FIRST)
			(void)poll(NULL, 0, DRAIN_POLL_MS);
	}
	return end == END_KILL;
}

#define BEGUN_POLL_MS 10
#define DEATH_MS      1000
#define STUCK_POLLS   10
#define STUCK_POLL_MS 30
#define SAVED_POLL_MS 20
/* How long the process may take to exit after its shutdown is complete; then it
 * is killed. */
#define EXIT_MS 1000
/*
 * The agent delays a shutdown by at most this long while a server thread is
 * busy that would stall it (shutdown_await_moment()).
 */
#define MOMENT_MS         5000
#define SHORT_PATIENCE_MS 4000

/* Returns the moment at which this percentage of the time left has passed. */
static struct moment
share_of_time(struct moment deadline, int64_t percent)
{
	return moment_share(deadline, moment_now(), percent);
}

static bool
has_ended(int fd, int ms)
{
	struct pollfd poll_fd = { .fd = fd, .events = POLLIN };

	return TEMP_FAILURE_RETRY(poll(&poll_fd, 1, ms)) > 0;
}

/* Waits until the postmaster has exited or may be killed, at most until
 * `until`. fd watches the postmaster. */
static bool
await_end(const struct instance *instance, pid_t postmaster, int fd,
    enum halt_until what, struct moment until)
{
	bool ended = false, is_over = false;

	while (!ended && !moment_has_passed(until)) {
		const int ms = (int)MIN(moment_until_ms(until), SAVED_POLL_MS);

		ended =
		    has_ended(fd, ms) ||
		    (fd < 0 && !process_is_of(instance, postmaster)) ||
		    death_is_proven(death_prove(instance, postmaster, until)) ||
		    (what == HALT_SAVED &&
			shutdown_is_saved(instance, postmaster, until));
		if (ended || is_over ||
		    !shutdown_is_over(instance, postmaster, until))
			continue;
		is_over = true;
		until = moment_within(until, EXIT_MS);
	}
	return ended || is_over;
}

/* Sends a signal to the server and waits for its end. "gs_ctl stop" does the
 * same, but checks for the end only once a second, and may be missing while it
 * is being upgraded. */
static bool
stop_by(const struct instance *instance, int signal, enum halt_until what,
    struct moment until)
{
	SCOPED_FD fd = -1;
	pid_t postmaster;

	if (process_find(instance, &postmaster) != PROCESS_RUNNING)
		return true;
	if (signal == SIGINT &&
	    !shutdown_await_moment(
		postmaster, moment_within(share_of_time(until, 25), MOMENT_MS)))
		log_warning(
		    "The server's thread txnsnapcapturer stays busy: the shutdown may take 30 s longer");
	fd = process_watch(postmaster);
	if (fd < 0 && errno == ESRCH)
		return true;
	/* Check the process again now that the descriptor is open, because its
	 * pid cannot be reused from here on. */
	if (!process_is_of(instance, postmaster))
		return true;
	(void)process_signal(fd, postmaster, signal);
	return await_end(instance, postmaster, fd, what, until);
}

/* Returns the gs_ctl that is starting the instance, or 0. It may be one from an
 * earlier action of this agent, or an administrator's "gs_ctl restart". */
static pid_t
find_starter(const struct agent_observer *observer)
{
	struct saved_state_file file = saved_state_read(observer->resource);

	if (!file.memory.rebuilding && saved_state_helper_runs(&file))
		return file.helper;
	return gs_ctl_lock_starter(&observer->instance);
}

static void
end_helper(const struct agent_observer *observer)
{
	SCOPED_STATE file = saved_state_open(observer->resource);

	saved_state_end_helper(&file);
}

/*
 * Ends a gs_ctl that is starting the server. A server that gs_ctl has just
 * started cannot be found before it has changed to its data directory, and
 * would survive the stop. So wait for the server before gs_ctl is killed.
 * Returns true if a start was in progress.
 */
static bool
end_starter(const struct agent_observer *observer, struct moment until)
{
	pid_t starter = find_starter(observer), pid;
	SCOPED_FD fd = starter == 0 ? -1 : process_watch(starter);

	/* Check the process again now that the descriptor is open, because its
	 * pid cannot be reused from here on. */
	if (fd < 0 || find_starter(observer) != starter)
		return false;
	while (process_find(&observer->instance, &pid) != PROCESS_RUNNING &&
	       !has_ended(fd, BEGUN_POLL_MS) && !moment_has_passed(until))
		;
	end_helper(observer);
	if (!has_ended(fd, 0) && process_signal(fd, starter, SIGKILL)) {
		log_warning("Process %d, a gs_ctl that somebody else has begun "
			    "to start the database, was killed",
		    (int)starter);
		(void)has_ended(fd, DEATH_MS);
	}
	return true;
}

/*
 * Returns true if the server's process is suspended or stuck in the kernel. It
 * then reacts only to SIGKILL, so other signals would only make clients wait.
 * Checks repeatedly, because a process that waits for its disk looks the same
 * for a moment.
 */
static bool
is_unresponsive(const struct instance *instance)
{
	pid_t pid;

	for (int polls = 0; polls < STUCK_POLLS; polls++) {
		if (process_find(instance, &pid) != PROCESS_RUNNING ||
		    !process_is_stuck(pid))
			return false;
		(void)poll(NULL, 0, STUCK_POLL_MS);
	}
	return true;
}

static void
ask_to_stop(const struct instance *instance, enum halt_until what,
    struct moment deadline)
{
	/* Only a shutdown writes the rows of unlogged tables. */
	if (what == HALT_SAVED && !unlogged_files_exist(instance) &&
	    await_drained(instance, share_of_time(deadline, 20)) &&
	    stop_by(
		instance, SIGKILL, HALT_ENDED, share_of_time(deadline, 50))) {
		log_info("The primary was killed, not shut down: its standbys "
			 "have all that it wrote");
		return;
	}
	if (stop_by(instance, SIGINT, what, share_of_time(deadline, 60)))
		return;
	log_warning("A fast stop did not end the database in %s, an immediate "
		    "one follows",
	    instance->datadir);
	if (stop_by(instance, SIGQUIT, HALT_ENDED, share_of_time(deadline, 50)))
		return;
	log_warning("An immediate stop did not end the database in %s, it is "
		    "killed",
	    instance->datadir);
}

enum patience
halt_patience(const struct agent_observer *observer)
{
	struct saved_state_file file = saved_state_read(observer->resource);

	return decide_patience(&file.memory, observer->params->degraded_tries);
}

bool
halt_await_exit(const struct instance *instance, struct moment deadline)
{
	pid_t pid;

	while (process_find(instance, &pid) == PROCESS_DYING) {
		if (death_observe(instance, pid) == DEATH_DUMPING ||
		    !await_again(deadline, DRAIN_POLL_MS))
			return false;
	}
	return true;
}

bool
halt(struct agent_observer *observer, enum halt_until until,
    struct moment deadline, struct why *why)
{
	const struct instance *instance = &observer->instance;
	enum patience patience = halt_patience(observer);
	bool was_starting;
	pid_t pid;

	observe_close(observer);
	/*
	 * If a start was in progress, announce the stop to the keeper again.
	 * Otherwise the keeper would regard the server that has just started as
	 * a new run, and its end as a crash.
	 */
	was_starting = end_starter(observer, share_of_time(deadline, 20));
	if (was_starting)
		keeper_stand_down(observer, deadline);
	end_helper(observer);
	if (process_find(instance, &pid) == PROCESS_ABSENT)
		return true;
	if (death_prove(instance, pid, moment_in(DEATH_MS)) == DEATH_DUMPING)
		log_info(
		    "The database in %s has crashed: process %d remains until its dump is complete",
		    instance->datadir, (int)pid);
	else if (is_unresponsive(instance))
		log_warning("The process of the database in %s is stopped, or "
			    "stuck in the kernel: it is killed",
		    instance->datadir);
	else if (patience == PATIENCE_NONE)
		log_warning(
		    "The database in %s has not answered its monitors: it is killed",
		    instance->datadir);
	/*
	 * The shutdown of a starting server hangs if a thread that has just
	 * begun misses its signal. It has nothing to save, except unlogged
	 * rows.
	 */
	else if (patience == PATIENCE_SHORT ||
		 (was_starting && !unlogged_files_exist(instance)))
		ask_to_stop(instance, until,
		    moment_within(deadline, SHORT_PATIENCE_MS));
	else
		ask_to_stop(instance, until, deadline);
	/* Kill all remaining processes, including children and threads that are
	 * blocked on a dead disk. */
	if (!process_kill_all(instance, deadline, why))
		return false;
	return until == HALT_SAVED || halt_await_exit(instance, deadline) ||
	       why_fail(why,
		   "the database is dead, but its process %d has not exited yet",
		   (int)pid);
}
