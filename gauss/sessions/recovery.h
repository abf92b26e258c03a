/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * recovery.h - controls a standby's recovery: the server from which it streams,
 * and the wait until it has replayed all WAL that it received.
 */
#ifndef GAUSS_SESSIONS_RECOVERY_H
#define GAUSS_SESSIONS_RECOVERY_H

#include <stdbool.h>

#include "gauss/lsn.h"
#include "gauss/programs/startup_thread.h"
#include "lib/moment.h"

struct recovery_pause;
struct replay_watch;
struct session;
struct why;

/* Returns the position of replay at the last session_state(). */
struct lsn recovery_replayed(struct session *session);

/*
 * A standby's replay can be paused.
 *
 * Replay is paused by pg_xlog_replay_pause(), or at a recovery target. The
 * standby then receives WAL but does not replay it.
 */

/* Returns true if replay is paused; false also on a primary, and if the query
 * fails. */
bool recovery_is_paused(struct session *session, struct moment deadline);

/*
 * Resumes replay. The server continues within a second, or when
 * recovery_end_wake() is called.
 */
bool recovery_resume(struct session *session, struct moment deadline);

/* What to do if replay is paused, or blocked by readers. */
struct recovery_pause {
	/*
	 * If set, paused replay may be resumed, and client sessions that block
	 * replay may be terminated. Otherwise the wait for the end of such a
	 * replay times out.
	 */
	bool may_end;
	bool has_ended; /* set if replay was paused and has been resumed */
	/*
	 * Used to terminate client sessions that block replay; NULL if they
	 * must be left alone.
	 */
	struct replay_watch *readers;
};

/*
 * Wakes the standby's recovery thread by a reload, so that it looks for a WAL
 * stream immediately.
 */
void recovery_end_wake(struct session *session, struct moment deadline);

/*
 * The functions below choose the server from which a standby streams, by
 * openGauss's disable_conn().
 *
 * The choice survives a restart of the server.
 */

enum following {
	FOLLOWING_UNKNOWN,
	FOLLOWING_ANYBODY, /* the standby looks for a primary: "polling" */
	FOLLOWING_ONE,     /* only the named server: "specify" */
	FOLLOWING_NOBODY,  /* no server: "prohibit" */
};

/*
 * Makes the standby drop its stream and connect to no server. Returns true once
 * the server has proven that no stream is up and that it has replayed all WAL
 * that it received. After false, a stream may or may not be up: call this
 * again, or recovery_follow_any(). Paused replay would never finish: pause
 * determines whether to resume it.
 */
bool recovery_refuse_all(struct session *session, struct moment deadline,
    struct startup_thread thread, struct recovery_pause *pause,
    struct why *why);

/* Makes the standby stream only from host and port, which are remotehost and
 * remoteport of its replconninfo. */
bool recovery_follow_one(struct session *session, struct moment deadline,
    struct startup_thread thread, const char *host, unsigned port,
    struct why *why);

bool recovery_follow_any(
    struct session *session, struct moment deadline, struct why *why);

/*
 * Queries which server the standby is set to stream from. For about a second
 * after its start, and while no primary is reachable, the standby reports
 * FOLLOWING_ANYBODY whatever was set.
 */
bool recovery_observe_following(struct session *session, struct moment deadline,
    enum following *ret_following, struct why *why);

/* Parses openGauss's name of the mode; NULL or an unknown name gives
 * FOLLOWING_UNKNOWN. */
enum following recovery_parse_following(const char *mode);

#endif
