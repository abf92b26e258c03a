/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * halt.h - stops the instance, with increasingly forceful signals.
 */
#ifndef AGENTS_OPENGAUSS_HALT_H
#define AGENTS_OPENGAUSS_HALT_H

#include <stdbool.h>

#include "lib/moment.h"

struct drain;
struct instance;
struct memory;
struct agent_observer;
struct why;

/*
 * decide_end() decides how to stop a primary when another node takes over.
 *
 * A shutdown takes openGauss more than half a second, during which no client is
 * served. It only writes data that the standbys do not need. Once no client can
 * commit and every standby has all WAL, the primary can be killed without data
 * loss.
 */

enum end {
	END_SHUT_DOWN,
	END_KILL,
	END_CLIENTS_FIRST, /* disconnect the clients and check again */
	END_LATER,         /* check again: WAL is still being sent */
};

enum end decide_end(const struct drain *drain);

/* How much time a server gets for its shutdown. */
enum patience {
	PATIENCE_FULL,
	/* The server's disk is full or hangs, so a shutdown may hang too. */
	PATIENCE_SHORT,
	/* The server has been declared failed because it does not answer. */
	PATIENCE_NONE,
};

/*
 * Decides how much time the server gets for its shutdown. tries is the
 * parameter degraded_tries.
 */
enum patience decide_patience(const struct memory *memory, unsigned tries);

/*
 * Returns how much time the server gets for its shutdown, from the state that
 * the monitors have stored (decide_patience()).
 */
enum patience halt_patience(const struct agent_observer *observer);

enum halt_until {
	/* Wait until the server has exited by itself, if possible. */
	HALT_ENDED,
	/*
	 * Kill the server as soon as the standbys have all of its WAL (see
	 * decide_end()), or as soon as its shutdown has written and sent
	 * everything (shutdown.h), so that clients need not wait for its exit.
	 * This is for an instance that is restarted immediately. A dead server
	 * may remain, as PROCESS_DYING.
	 */
	HALT_SAVED,
};

/*
 * Tries a fast shutdown, then an immediate one, then SIGKILL, each for a share
 * of the time that decide_patience() allows. Returns true once it is proven
 * that no process of the instance runs. A gs_ctl of this agent that is still
 * starting or building the instance is killed first: it would start the server
 * again, or prevent the directory from being unmounted.
 */
bool halt(struct agent_observer *observer, enum halt_until until,
    struct moment deadline, struct why *why);

/*
 * Waits while a dead server releases its memory. Returns false if its process
 * remains; does not wait for a core dump.
 */
bool halt_await_exit(const struct instance *instance, struct moment deadline);

#endif
