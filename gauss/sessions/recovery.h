/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * recovery.h - controls a standby's recovery: the server from which it streams,
 * and the wait until it has replayed all WAL that it received.
 */
#ifndef GAUSS_SESSIONS_RECOVERY_H
#define GAUSS_SESSIONS_RECOVERY_H

#include <stdbool.h>

#include "lib/moment.h"

struct recovery_pause;
struct replay_watch;
struct session;
struct why;

/*
 * A standby's replay can be paused.
 *
 * Replay is paused by pg_xlog_replay_pause(), or at a recovery target. The
 * standby then receives WAL but does not replay it.
 */

/* Returns true if replay is paused; false also on a primary, and if the query
 * fails. */
bool recovery_is_paused(struct session *session, struct moment deadline);

/* What to do if replay is paused, or blocked by readers. */
struct recovery_pause {
	bool may_end;   /* resume it; otherwise recovery never completes */
	bool has_ended; /* set if it was paused and has been resumed */
	struct replay_watch *readers; /* NULL: leave them alone */
};

/* Makes recovery look for its stream immediately, if it sleeps. */
void recovery_end_wake(struct session *session, struct moment deadline);

/* A wake-up that the server may not have handled yet. */
struct recovery_wake {
	struct moment sent; /* 0 if there is none */
	char loaded[64];    /* pg_conf_load_time() before the wake-up */
};

/* Call this before recovery_end_wake(), to record the wake-up. */
void recovery_end_begin_wake(struct session *session, struct moment deadline,
    struct recovery_wake *wake);

/*
 * Wakes the recovery repeatedly until the server reports that replay is
 * complete; otherwise it would do so only a second after its stream has ended.
 * As far as can be known, it returns at a moment when no new walreceiver is
 * starting. If the server cannot report the end of replay, it returns after
 * each wake-up, and the caller must retry. ended is the time at which the
 * stream ended or an earlier one; 0 if unknown. first is a wake-up that was
 * sent just before. Paused replay is resumed if WAL is left to replay and
 * *pause allows it, and readers that block replay are ended.
 */
bool recovery_end_await(struct session *session, struct moment deadline,
    struct moment ended, const struct recovery_wake *first,
    struct recovery_pause *pause, struct why *why);

/*
 * These choose the server from which a standby streams, by openGauss's
 * disable_conn().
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
 * again, or recovery_follow_any(). ended is the time at which the standby's
 * primary died, or 0 if the primary runs or this is unknown. Paused replay
 * would never finish: pause determines whether to resume it (see
 * recovery_end.h).
 */
bool recovery_refuse_all(struct session *session, struct moment deadline,
    struct moment ended, struct recovery_pause *pause, struct why *why);

/* Makes the standby stream only from host and port, which are remotehost and
 * remoteport of its replconninfo. */
bool recovery_follow_one(struct session *session, struct moment deadline,
    const char *host, unsigned port, struct why *why);

bool recovery_follow_any(
    struct session *session, struct moment deadline, struct why *why);

/*
 * Reads the choice from the server. For about a second after its start, and
 * while no primary is reachable, the server reports FOLLOWING_ANYBODY
 * regardless of the choice.
 */
bool recovery_observe_following(struct session *session, struct moment deadline,
    enum following *ret_following, struct why *why);

/* Parses openGauss's name of the mode; NULL or an unknown name gives
 * FOLLOWING_UNKNOWN. */
enum following recovery_parse_following(const char *mode);

#endif
