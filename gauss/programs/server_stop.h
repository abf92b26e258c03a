/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * server_stop.h - stops a server of server_start_alone().
 *
 * A thread that openGauss has just started misses a shutdown request, and the
 * postmaster then waits for it for ever. A second request of the same kind is
 * ignored. So each way of stopping has a deadline, and a harder one follows it.
 */
#ifndef GAUSS_PROGRAMS_SERVER_STOP_H
#define GAUSS_PROGRAMS_SERVER_STOP_H

#include <stdbool.h>

struct instance;
struct why;

enum server_stop {
	/* Tries a fast shutdown first. pg_control shows whether that worked. */
	SERVER_STOP_CLEANLY,
	/*
	 * Uses an immediate shutdown. The next start, if there is one, replays
	 * the WAL.
	 */
	SERVER_STOP_AT_ONCE,
};

/* Returns true if a server runs in the directory, or is still ending. */
bool server_stop_is_needed(const struct instance *instance);

/* Returns true once no server runs in the directory. Fails only if a process
 * survives SIGKILL. */
bool server_stop_alone(
    const struct instance *instance, enum server_stop how, struct why *why);

#endif
