/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * login_watch.h - detects a server that serves its old sessions, but lets new
 * clients wait for ever.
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

/* Starts as zeros. */
struct login_watch {
	struct session *login; /* NULL: none is in progress */
	struct moment begun, next;
};

/* Returns the earliest time for the next login. */
struct moment decide_next_login(struct moment begun, struct moment answered);

/* Begins a login if one is due. */
void login_watch_begin(
    struct login_watch *watch, const struct instance *instance);

/* Returns true if the login is late, and no lock on a catalog explains that.
 * Never waits for the login. session is an old one. */
bool login_watch_hangs(
    struct login_watch *watch, struct session *session, struct moment deadline);

void login_watch_end(struct login_watch *watch);

#endif
