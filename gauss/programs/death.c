/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/death.h"

#include <poll.h>
#include <signal.h>
#include <unistd.h>

#include "gauss/programs/process.h"
#include "gauss/programs/server_sockets.h"
#include "lib/file.h"
#include "lib/proc_table.h"
#include "lib/process_watch.h"

/*
 * Values of the field "flags" in /proc/PID/stat. The kernel never clears them.
 */
#define PF_EXITING  0x004U
#define PF_DUMPCORE 0x200U
#define PF_SIGNALED 0x400U

/*
 * The signal that keeps a crashed server from running again. openGauss's child
 * process for core dumps stops all threads with ptrace, but resumes them before
 * the server exits. This signal stays pending meanwhile, and ends the server
 * before a resumed thread executes an instruction. openGauss does not handle
 * it. Only the crashed thread and the heartbeat thread block it, and they serve
 * no client.
 */
#define LAST_SIGNAL SIGPROF

#define POLL_MS 2

static bool
is_exiting(const struct proc_stat *stat)
{
	return (stat->flags & (PF_EXITING | PF_SIGNALED)) != 0;
}

bool
death_is_possible(const struct proc_stat *stat)
{
	return stat->state == 't' || is_exiting(stat);
}

enum death
decide_death(const struct death_facts *facts)
{
	if (facts->nthreads == 0)
		return DEATH_NONE;
	if (facts->nalive == 0)
		return facts->has_dumper || facts->kernel_dumps ? DEATH_DUMPING
								: DEATH_EXITING;
	if (!facts->has_dumper)
		return DEATH_NONE;
	return facts->is_signal_pending && facts->nrunning == 0 &&
		       (facts->nimmune < facts->nalive || facts->nalive == 1)
		   ? DEATH_DUMPING
		   : DEATH_UNPROVEN;
}

/* Adds one thread to the facts. Returns false if the thread exists but cannot
 * be read. */
static bool
count_thread(pid_t thread, struct death_facts *facts, pid_t *tracer)
{
	const uint64_t last_signal = UINT64_C(1) << (LAST_SIGNAL - 1);
	struct proc_status status;
	struct proc_stat stat;

	if (!proc_stat_read(thread, &stat) ||
	    !proc_status_read(thread, &status))
		return access(PATH_OF(
				  "/proc/%d/task/%d", (int)thread, (int)thread),
			   F_OK) != 0;
	facts->nthreads++;
	facts->kernel_dumps |=
	    (stat.flags & (PF_DUMPCORE | PF_EXITING)) == PF_DUMPCORE;
	if (*tracer == 0)
		*tracer = status.tracer;
	if (is_exiting(&stat))
		return true;
	facts->nalive++;
	facts->nrunning += stat.state != 't' && stat.state != 'T';
	facts->nimmune += (status.harmless & last_signal) != 0;
	facts->is_signal_pending |= (status.pending & last_signal) != 0;
	return true;
}

/*
 * Examines the server's threads, and the process that traces them with ptrace.
 * The tracer is openGauss's process for core dumps, and not a debugger, if it
 * is the server's child. That process becomes an orphan only at the end, while
 * it names the dump file and no thread of the server is alive.
 */
static struct death_facts
gather_facts(const struct instance *instance, pid_t server)
{
	struct death_facts facts = { 0 };
	struct proc_stat stat;
	pid_t tracer = 0;

	if (!proc_stat_read(server, &stat) || !death_is_possible(&stat))
		return facts;
	PROC_EACH_THREAD (thread, server)
		if (!count_thread(thread.number, &facts, &tracer))
			return (struct death_facts){ 0 };
	facts.has_dumper = tracer != 0 && process_is_of(instance, tracer) &&
			   proc_stat_read(tracer, &stat) &&
			   (stat.parent == server || facts.nalive == 0);
	return facts;
}

enum death
death_observe(const struct instance *instance, pid_t server)
{
	struct death_facts facts = gather_facts(instance, server);

	return decide_death(&facts);
}

/*
 * Makes LAST_SIGNAL pending for a crashed server. A running thread would
 * receive the signal at once, so the server first gets SIGSTOP: openGauss's
 * process for core dumps does not stop threads that began after it listed them.
 */
static enum death
prevent_resumption(
    const struct instance *instance, pid_t server, struct moment deadline)
{
	SCOPED_FD fd = process_watch(server);
	struct death_facts facts = gather_facts(instance, server);

	while (fd >= 0 && decide_death(&facts) == DEATH_UNPROVEN &&
	       moment_left_ms(deadline, moment_now()) > 0) {
		(void)process_signal(
		    fd, server, facts.nrunning > 0 ? SIGSTOP : LAST_SIGNAL);
		(void)poll(NULL, 0, POLL_MS);
		facts = gather_facts(instance, server);
	}
	return decide_death(&facts);
}

enum death
death_prove(
    const struct instance *instance, pid_t server, struct moment deadline)
{
	enum death death = death_observe(instance, server);

	if (death == DEATH_UNPROVEN)
		death = prevent_resumption(instance, server, deadline);
	if (death_is_proven(death))
		server_sockets_close(instance, server, deadline);
	return death;
}
