/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * following.h - chooses the server from which a standby streams, by openGauss's
 * disable_conn().
 *
 * The choice survives a restart of the server.
 */
#ifndef GAUSS_SESSIONS_FOLLOWING_H
#define GAUSS_SESSIONS_FOLLOWING_H

#include <stdbool.h>

#include "lib/moment.h"

struct recovery_pause;
struct session;
struct why;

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
 * again, or following_anybody(). ended is the time at which the standby's
 * primary died, or 0 if the primary runs or this is unknown. Paused replay
 * would never finish: pause determines whether to resume it (see
 * recovery_end.h).
 */
bool following_refuse_all(struct session *session, struct moment deadline,
    struct moment ended, struct recovery_pause *pause, struct why *why);

/* Makes the standby stream only from host and port, which are remotehost and
 * remoteport of its replconninfo. */
bool following_one(struct session *session, struct moment deadline,
    const char *host, unsigned port, struct why *why);

bool following_anybody(
    struct session *session, struct moment deadline, struct why *why);

/*
 * Reads the choice from the server. For about a second after its start, and
 * while no primary is reachable, the server reports FOLLOWING_ANYBODY
 * regardless of the choice.
 */
bool following_observe(struct session *session, struct moment deadline,
    enum following *ret_following, struct why *why);

/* Parses openGauss's name of the mode; NULL or an unknown name gives
 * FOLLOWING_UNKNOWN. */
enum following following_parse(const char *mode);

#endif
