/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_stall.h - does a reader block a standby's replay, and which readers
 * must be ended?
 *
 * A position that does not advance proves nothing: the last record may be
 * incomplete, or the disk slow. The blocker is not known either (readers.h). So
 * readers are ended one at a time until replay advances, and all together only
 * if that does not help.
 */
#ifndef GAUSS_SESSIONS_DECIDE_STALL_H
#define GAUSS_SESSIONS_DECIDE_STALL_H

#include "gauss/lsn.h"
#include "gauss/sessions/readers.h"

struct server_state;

/* What earlier observations have shown. Begins as zeros. */
struct stall {
	struct lsn replayed, received;
	/* More WAL has arrived after this position, so the records before it
	 * are complete. */
	struct lsn complete;
	bool receives;
	struct moment
	    since; /* replay has not advanced; 0: it has nothing to do */
	/* Since then replay has not worked, and the stream has not changed. */
	struct moment quiet_since;
	struct moment looked_at;
	/* The rest describes the present promotion. */
	struct moment needed_since, needed_at;
	unsigned nrounds;       /* how often readers were ended */
	struct reader victim;   /* the last single one */
	struct moment ended_at; /* of the victim */
	struct moment
	    left_at; /* when the victim was first seen gone; 0: not yet */
};

enum stall_remedy {
	STALL_WAIT,
	STALL_DISCONNECT, /* the victim, which has not exited */
	STALL_END_VICTIM,
	STALL_END_ALL,
};

/* Takes an observation. is_needed: a promotion waits for this replay. Returns
 * true if it is time to ask the server what replay is doing. */
bool decide_stall_note(struct stall *stall, const struct server_state *state,
    struct lsn replayed, bool is_needed, struct moment now);

/* Takes the server's answer. Returns true if a reader is the likely cause. */
bool decide_stall_is_blocked(struct stall *stall, enum replay_activity activity,
    bool is_needed, struct moment now);

/* Chooses the next step for a blocked replay that a promotion waits for. */
enum stall_remedy decide_stall_remedy(
    struct stall *stall, const struct readers *suspects, struct moment now);

#endif
