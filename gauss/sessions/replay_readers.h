/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * replay_readers.h - finds and ends the readers that block a standby's replay.
 */
#ifndef GAUSS_SESSIONS_REPLAY_READERS_H
#define GAUSS_SESSIONS_REPLAY_READERS_H

#include <stdbool.h>
#include <stdint.h>

#include "gauss/lsn.h"
#include "lib/ip.h"
#include "lib/moment.h"

struct server_state;
struct session;

/*
 * These queries find and end the sessions for which a standby's replay may be
 * waiting.
 *
 * openGauss shows that replay waits for a transaction, but not for which one,
 * and does not show a wait for a buffer pin at all.
 */

#define READERS_NAMED_MAX 4

/* The texts are printable ASCII, and may be truncated. */
struct reader {
	uint64_t id;      /* sessionid in pg_stat_activity */
	int64_t began_us; /* backend_start, because ids are reused at once */
	char user[32], application[32], host[48];
};

struct readers {
	uint32_t n; /* may exceed READERS_NAMED_MAX */
	struct reader named[READERS_NAMED_MAX];
};

#define UNREAD_CLIENTS_MAX 16

/* Clients that do not read their result, and that the server has failed to
 * disconnect. Releases such as 5.0.0 and 6.0.0 have no function for that. */
struct unread_clients {
	uint32_t n;
	struct unread_client {
		char host[IP_TEXT_MAX]; /* "": at the unix socket */
		uint16_t port;
	} clients[UNREAD_CLIENTS_MAX];
	char error[160]; /* the server's */
};

/* What the threads that replay WAL are doing. */
enum replay_activity {
	REPLAY_WORKS,     /* also if it is paused or delayed, or unknown */
	REPLAY_SLEEPS,    /* it waits for WAL, a buffer pin or a connection */
	REPLAY_CONFLICTS, /* it waits for a transaction */
	/* One of several threads sleeps. Idle workers do so too, and a thread
	 * that waits for a worker may spin, so this can also be one long
	 * record. */
	REPLAY_MAY_SLEEP,
};

/*
 * Does a reader block a standby's replay, and which readers must be ended?
 *
 * A position that does not advance proves nothing: the last record may be
 * incomplete, or the disk slow. The blocker is not known either. So
 * readers are ended one at a time until replay advances, and all together only
 * if that does not help.
 */

/* What earlier observations have shown. Begins as zeros. */
struct replay_stall {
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
	    left_at;     /* when the victim was first seen gone; 0: not yet */
	unsigned nlooks; /* at the blocked replay since then */
};

enum stall_remedy {
	STALL_WAIT,
	STALL_DISCONNECT, /* the victim, which has not exited */
	STALL_END_VICTIM,
	STALL_END_ALL,
};

/* Takes an observation. is_needed: a promotion waits for this replay. Returns
 * true if it is time to ask the server what replay is doing. */
bool decide_stall_note(struct replay_stall *stall,
    const struct server_state *state, struct lsn replayed, bool is_needed,
    struct moment now);

/* Takes the server's answer. Returns true if a reader is the likely cause. */
bool decide_stall_is_blocked(struct replay_stall *stall,
    enum replay_activity activity, bool is_needed, struct moment now);

/* Chooses the next step for a blocked replay that a promotion waits for. */
enum stall_remedy decide_stall_remedy(struct replay_stall *stall,
    const struct readers *suspects, struct moment now);

/*
 * A replay watch finds the readers that block a standby's replay, and ends them
 * for a promotion, as decide_stall_remedy() decides. It sends no query while
 * replay advances.
 */

/* Begins as zeros for each run of the server. */
struct replay_watch {
	struct replay_stall stall;
	struct readers suspects;      /* none unless replay is blocked */
	struct readers ended;         /* the caller empties it */
	struct unread_clients unread; /* likewise, and resets them as root */
};

/* Call this after each session_state() of a standby. Ends readers only if
 * is_needed. Returns true if the caller should wake the recovery, which checks
 * for the end of a conflict only once a second. */
bool replay_watch_tick(struct replay_watch *watch, struct session *session,
    struct moment deadline, const struct server_state *state, bool is_needed);

#endif
