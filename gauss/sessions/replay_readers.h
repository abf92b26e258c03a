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

/*
 * A client's session on a standby. Its texts are printable ASCII, and may be
 * truncated.
 */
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

/*
 * Clients that do not read their result, and that the server has failed to
 * disconnect. openGauss versions such as 5.0.0 and 6.0.0 have no function for
 * that.
 */
struct unread_clients {
	uint32_t n;
	struct unread_client {
		/* The client's address; "" for a client at the unix socket. */
		char host[IP_TEXT_MAX];
		uint16_t port;
	} clients[UNREAD_CLIENTS_MAX];
	char error[160]; /* the server's error message */
};

/* What the threads that replay WAL are doing. */
enum replay_activity {
	/* Replay is busy, paused or delayed, or its state is unknown. */
	REPLAY_WORKS,
	/* Replay waits for WAL, a buffer pin or a connection. */
	REPLAY_SLEEPS,
	REPLAY_CONFLICTS, /* replay waits for a reader's transaction */
	/*
	 * With parallel redo, one of the replay threads sleeps. That need not
	 * be a stall: idle workers sleep too, and a thread that waits for a
	 * worker may spin, so replay may just be busy with one long record.
	 */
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

/*
 * What earlier observations of a standby's replay have shown. Initialize it
 * with zeros.
 */
struct replay_stall {
	struct lsn replayed, received;
	/*
	 * A position up to which the received WAL records are known to be
	 * complete, because more WAL has arrived after it.
	 */
	struct lsn complete;
	bool receives;
	/* When replay last advanced; 0 if there is nothing to replay. */
	struct moment since;
	/* Since this time replay was not seen working, and the stream has
	 * neither started nor ended. */
	struct moment quiet_since;
	struct moment looked_at;
	/*
	 * The remaining members are used while a promotion waits for this
	 * replay.
	 */
	struct moment needed_since, needed_at;
	/* How often client sessions were terminated to unblock replay. */
	unsigned nrounds;
	struct reader victim;   /* the last reader that was terminated singly */
	struct moment ended_at; /* when the victim was terminated */
	struct moment
	    left_at; /* when the victim was first seen gone; 0: not yet */
	/* How often replay was found still blocked since left_at. */
	unsigned nlooks;
};

enum stall_remedy {
	STALL_WAIT,
	/*
	 * Close the connection of the terminated session (replay_stall.victim),
	 * because it has not exited.
	 */
	STALL_DISCONNECT,
	STALL_END_VICTIM,
	STALL_END_ALL,
};

/*
 * Records the standby's present WAL positions in *stall. is_needed means that a
 * promotion waits for this replay. Returns true if it is time to query what the
 * replay threads are doing.
 */
bool decide_stall_note(struct replay_stall *stall,
    const struct server_state *state, struct lsn replayed, bool is_needed,
    struct moment now);

/*
 * Records what the replay threads are doing, after decide_stall_note() has
 * returned true. Returns true if a reader is the likely cause of the stall.
 */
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

/*
 * The state of replay_watch_tick(). Reset it to zeros whenever the server
 * starts.
 */
struct replay_watch {
	struct replay_stall stall;
	/* Readers that may block replay; empty unless it is blocked. */
	struct readers suspects;
	struct readers ended; /* terminated readers; the caller empties it */
	/*
	 * Clients that the server could not disconnect. The caller resets their
	 * connections as root, and empties the list.
	 */
	struct unread_clients unread;
};

/*
 * Call this after each session_state() of a standby. Terminates readers that
 * block replay only if is_needed, which means that a promotion waits. Returns
 * true if the caller should wake the recovery thread, which checks for the end
 * of a conflict only once a second.
 */
bool replay_watch_tick(struct replay_watch *watch, struct session *session,
    struct moment deadline, const struct server_state *state, bool is_needed);

#endif
