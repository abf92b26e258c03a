/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * death.h - proves that a server is dead although its process still exists,
 * because its core is being dumped or its memory released. The "dumper" is the
 * child process with which openGauss writes its own core dump.
 *
 * Uses only /proc, because a server that crashes on a full disk cannot write
 * its state. doc/developers/deaths.md lists the ways in which a server ends.
 */
#ifndef GAUSS_PROGRAMS_DEATH_H
#define GAUSS_PROGRAMS_DEATH_H

#include <stdbool.h>
#include <sys/types.h>

#include "lib/moment.h"

struct instance;
struct proc_stat;

enum death {
	DEATH_NONE, /* the process may be alive, or does not exist */
	/*
	 * openGauss's child process for core dumps has attached to the server,
	 * but some of the server's threads still run, or would run again after
	 * the dump.
	 */
	DEATH_UNPROVEN,
	/*
	 * The server is proven dead, and its core is being dumped; a SIGKILL
	 * would destroy the dump.
	 */
	DEATH_DUMPING,
	/* The server is proven dead, and its process is exiting. */
	DEATH_EXITING,
};

struct death_facts {
	unsigned nthreads;
	/*
	 * nalive counts the server's threads that are not exiting. Of these,
	 * nrunning are not stopped, and nimmune would not be ended by the
	 * signal (SIGPROF) that death_prove() sends to a crashed server.
	 */
	unsigned nalive, nrunning, nimmune;
	bool is_signal_pending;
	bool has_dumper, kernel_dumps;
};

enum death decide_death(const struct death_facts *facts);

/*
 * Returns false if the state of the main thread shows that the server is
 * neither exiting nor stopped for a core dump. Pure.
 */
bool death_is_possible(const struct proc_stat *stat);

enum death death_observe(const struct instance *instance, pid_t server);

/*
 * As death_observe(), but also tries to keep a crashed server (DEATH_UNPROVEN)
 * from ever running again, which proves it dead. Closes the connections of a
 * dead server. Never affects a server that has not crashed, even while a
 * debugger holds it.
 */
enum death death_prove(
    const struct instance *instance, pid_t server, struct moment deadline);

static inline bool
death_is_proven(enum death death)
{
	return death == DEATH_DUMPING || death == DEATH_EXITING;
}

#endif
