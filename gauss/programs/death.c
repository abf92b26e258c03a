/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/death.h"

#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "gauss/files/small_file.h"
#include "gauss/programs/proc_table.h"
#include "gauss/programs/process.h"
#include "gauss/programs/server_sockets.h"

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

static unsigned long long
read_number(const char *status, const char *key, int base)
{
	const char *line = strstr(status, key);

	return line == NULL ? 0 : strtoull(line + strlen(key), NULL, base);
}

static bool
has_last_signal(const char *status, const char *key)
{
	return (read_number(status, key, 16) >> (LAST_SIGNAL - 1) & 1) != 0;
}

struct census {
	struct death_facts *facts;
	pid_t *tracer;
};

/*
 * Adds one thread to the death_facts. Returns true, which ends the walk over
 * the threads, if the thread exists but cannot be read.
 */
static bool
count_thread(pid_t thread, const void *context)
{
	const struct census *census = context;
	struct death_facts *facts = census->facts;
	char directory[32], status[8192];
	struct proc_stat stat;

	snprintf(directory, sizeof(directory), "/proc/%d/task/%d", (int)thread,
	    (int)thread);
	if (small_file_read(directory, "stat", status, sizeof(status)) < 0 ||
	    !proc_stat_parse(status, &stat) ||
	    small_file_read(directory, "status", status, sizeof(status)) < 0)
		return access(directory, F_OK) == 0;
	facts->nthreads++;
	facts->kernel_dumps |=
	    (stat.flags & (PF_DUMPCORE | PF_EXITING)) == PF_DUMPCORE;
	if (*census->tracer == 0)
		*census->tracer =
		    (pid_t)read_number(status, "\nTracerPid:", 10);
	if (is_exiting(&stat))
		return false;
	facts->nalive++;
	facts->nrunning += stat.state != 't' && stat.state != 'T';
	facts->nimmune += has_last_signal(status, "\nSigBlk:") ||
			  has_last_signal(status, "\nSigIgn:") ||
			  has_last_signal(status, "\nSigCgt:");
	facts->is_signal_pending |= has_last_signal(status, "\nShdPnd:");
	return false;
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

	if (!proc_stat_read(server, &stat) || !death_is_possible(&stat) ||
	    process_any_thread(
		server, count_thread, &(struct census){ &facts, &tracer }))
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
	int fd = process_watch(server);
	struct death_facts facts = gather_facts(instance, server);

	while (fd >= 0 && decide_death(&facts) == DEATH_UNPROVEN &&
	       moment_left_ms(deadline, moment_now()) > 0) {
		(void)process_signal(
		    fd, server, facts.nrunning > 0 ? SIGSTOP : LAST_SIGNAL);
		(void)poll(NULL, 0, POLL_MS);
		facts = gather_facts(instance, server);
	}
	if (fd >= 0)
		close(fd);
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
