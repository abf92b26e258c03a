/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * login_watch.h - detects a server that serves its old sessions, but admits no
 * new clients.
 *
 * Only one test login runs at a time, without a timeout. That distinguishes a
 * slow server from a hung one, and abandoned sessions do not pile up. A refusal
 * counts as a reply.
 */
#ifndef GAUSS_SESSIONS_LOGIN_WATCH_H
#define GAUSS_SESSIONS_LOGIN_WATCH_H

#include <stdbool.h>

#include "lib/moment.h"

struct instance;
struct session;

/*
 * The interval between test logins, each of which costs the server a thread and
 * two audit records.
 */
#define LOGIN_PAUSE_MS 9000
#define LOGIN_LATE_MS  3000
/*
 * The pause after a test login that took LOGIN_LATE_MS or longer. The pause is
 * long, so that even a slow monitor action runs while no login is pending, and
 * sees that the server is alive.
 */
#define LOGIN_BUSY_PAUSE_MS 60000

/*
 * The outcome of a test login. These values are sent to other nodes, so they
 * must not change.
 */
enum login_state {
	LOGIN_WORKS,
	LOGIN_HANGS,
	/*
	 * The test login takes LOGIN_LATE_MS or longer, and a system catalog is
	 * locked.
	 */
	LOGIN_LOCKED,
	LOGIN_REFUSED,
	/*
	 * Clients have used up max_connections, so only administrators are
	 * admitted.
	 */
	LOGIN_FULL,
};

struct login_result {
	unsigned state;    /* enum login_state */
	char refusal[160]; /* the server's message for LOGIN_REFUSED */
};

/* The state of the test logins to one server. Initialize it with zeros. */
struct login_watch {
	struct session *login; /* NULL: none is in progress */
	struct moment begun, next;
	/* Start of the last login that the server has answered. */
	struct moment answered;
	struct login_result
	    result; /* outcome of the last login that ended or was late */
};

/* Returns the earliest time for the next login. */
struct moment decide_next_login(struct moment begun, struct moment answered);

/*
 * Begins a test login if one is due. With is_urgent, one is due about a second
 * after the previous one began.
 */
void login_watch_begin(
    struct login_watch *watch, const struct instance *instance, bool is_urgent);

/*
 * Checks the pending test login without waiting, and updates watch->result.
 * `session` is another, established session, which is used to query the server
 * about locks and connections.
 */
void login_watch_poll(
    struct login_watch *watch, struct session *session, struct moment deadline);

void login_watch_end(struct login_watch *watch);

#endif
