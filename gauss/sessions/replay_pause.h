/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * replay_pause.h - detects and resumes paused replay on a standby.
 *
 * Replay is paused by pg_xlog_replay_pause(), or at a recovery target. The
 * standby then receives WAL but does not replay it.
 */
#ifndef GAUSS_SESSIONS_REPLAY_PAUSE_H
#define GAUSS_SESSIONS_REPLAY_PAUSE_H

#include <stdbool.h>

#include "lib/moment.h"

struct session;

/* Returns true if replay is paused; false also on a primary, and if the query
 * fails. */
bool replay_pause_observe(struct session *session, struct moment deadline);

/* Resumes replay. The server continues within a second, or at the next wake-up
 * (recovery_end.h). */
bool replay_pause_end(struct session *session, struct moment deadline);

#endif
