/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * login_watch.h - detects a server that serves its old sessions, but admits no
 * new clients.
 *
 * One login at a time gets as long as it needs, so a slow server is told from a
 * hung one, and abandoned sessions do not pile up. A refusal is a reply too.
 */
#ifndef GAUSS_SESSIONS_LOGIN_WATCH_H
#define GAUSS_SESSIONS_LOGIN_WATCH_H

#include <stdbool.h>

#include "lib/moment.h"

struct instance;
struct session;

/* Each login costs the server a thread and two audit records. */
#define LOGIN_PAUSE_MS 9000
#define LOGIN_LATE_MS  3000
/* After a late reply, even a slow monitor must see that the server lives. */
#define LOGIN_BUSY_PAUSE_MS 60000

/* The numbers are sent to other nodes. */
enum login_state {
	LOGIN_WORKS,
	LOGIN_HANGS,
	LOGIN_LOCKED, /* it is late, and a catalog is locked */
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

/* Begins a login if one is due. An urgent one is due after a second. */
void login_watch_begin(
    struct login_watch *watch, const struct instance *instance, bool is_urgent);

/* Updates watch->result. Never waits for the login. session is an old one. */
void login_watch_poll(
    struct login_watch *watch, struct session *session, struct moment deadline);

void login_watch_end(struct login_watch *watch);

#endif
