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

/* The pause between logins, each of which costs the server a thread and two
 * audit records. */
#define LOGIN_PAUSE_MS 9000
#define LOGIN_LATE_MS  3000
/* The pause after a late reply. It is long, so that even a slow monitor sees
 * that the server is alive. */
#define LOGIN_BUSY_PAUSE_MS 60000

/* The numbers are sent to other nodes, so they must not change. */
enum login_state {
	LOGIN_WORKS,
	LOGIN_HANGS,
	LOGIN_LOCKED, /* the login is late, and a catalog is locked */
	LOGIN_REFUSED,
	LOGIN_FULL, /* only administrators are still admitted */
};

struct login_result {
	unsigned state;    /* enum login_state */
	char refusal[160]; /* the server's message for LOGIN_REFUSED */
};

/* Starts as zeros. */
struct login_watch {
	struct session *login; /* NULL: none is in progress */
	struct moment begun, next;
	struct moment answered; /* when the last login with a reply began */
	struct login_result
	    result; /* of the last login that was late or ended */
};

/* Returns the earliest time for the next login. */
struct moment decide_next_login(struct moment begun, struct moment answered);

/* Begins a login if one is due; with is_urgent, about a second after the
 * last. */
void login_watch_begin(
    struct login_watch *watch, const struct instance *instance, bool is_urgent);

/* Updates watch->result without waiting for the login. session is an
 * established one, and is used to query the server. */
void login_watch_poll(
    struct login_watch *watch, struct session *session, struct moment deadline);

void login_watch_end(struct login_watch *watch);

#endif
