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
	char error[160]; /* the server's error message */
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
 * The decide_stall_*() functions decide whether a reader blocks a standby's
 * replay, and which readers to terminate.
 *
 * A position that does not advance proves nothing: the last record may be
 * incomplete, or the disk slow. The blocker is not known either. So readers are
 * terminated one at a time until replay advances, and all together only if that
 * does not help.
 */

/* What earlier observations have shown. Begins as zeros. */
struct replay_stall {
	struct lsn replayed, received;
	/* More WAL has arrived after this position, so the records before it
	 * are complete. */
	struct lsn complete;
	bool receives;
	struct moment since; /* replay last advanced; 0: nothing to replay */
	/* Since this time replay was not seen working, and the stream has
	 * neither started nor ended. */
	struct moment quiet_since;
	struct moment looked_at;
	/* The remaining members concern the promotion that waits for replay. */
	struct moment needed_since, needed_at;
	unsigned nrounds;       /* how often readers were ended */
	struct reader victim;   /* the last reader that was terminated singly */
	struct moment ended_at; /* when the victim was terminated */
	struct moment
	    left_at;     /* when the victim was first seen gone; 0: not yet */
	unsigned nlooks; /* checks of the blocked replay since left_at */
};

enum stall_remedy {
	STALL_WAIT,
	STALL_DISCONNECT, /* disconnect the victim, which has not exited */
	STALL_END_VICTIM,
	STALL_END_ALL,
};

/* Records an observation. is_needed means that a promotion waits for this
 * replay. Returns true if it is time to query what replay is doing. */
bool decide_stall_note(struct replay_stall *stall,
    const struct server_state *state, struct lsn replayed, bool is_needed,
    struct moment now);

/* Records the result of that query. Returns true if a reader is the likely
 * cause of the stall. */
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
	struct readers suspects; /* none unless replay is blocked */
	struct readers ended;    /* terminated readers; the caller empties it */
	/* The caller resets these connections as root, and empties the list. */
	struct unread_clients unread;
};

/* Call this after each session_state() of a standby. Ends readers only if
 * is_needed. Returns true if the caller should wake the recovery, which checks
 * for the end of a conflict only once a second. */
bool replay_watch_tick(struct replay_watch *watch, struct session *session,
    struct moment deadline, const struct server_state *state, bool is_needed);

#endif
