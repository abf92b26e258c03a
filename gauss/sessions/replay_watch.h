/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * replay_watch.h - finds the readers that block a standby's replay, and ends
 * them for a promotion, as decide_stall.h decides. It sends no query while
 * replay advances.
 */
#ifndef GAUSS_SESSIONS_REPLAY_WATCH_H
#define GAUSS_SESSIONS_REPLAY_WATCH_H

#include "gauss/sessions/decide_stall.h"

/* Begins as zeros for each run of the server. */
struct replay_watch {
	struct stall stall;
	struct readers suspects; /* none unless replay is blocked */
	struct readers ended;    /* the caller empties it */
};

/* Call this after each session_state() of a standby. Ends readers only if
 * is_needed. Returns true if the caller should wake the recovery, which checks
 * for the end of a conflict only once a second. */
bool replay_watch_review(struct replay_watch *watch, struct session *session,
    struct moment deadline, const struct server_state *state, bool is_needed);

#endif
