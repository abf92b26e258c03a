/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * statement.h - detects statements that have been running since before a given
 * time.
 *
 * A session uses the settings that were valid when its statement began. Times
 * are those of the server's clock, in microseconds since 1970.
 */
#ifndef GAUSS_SESSIONS_STATEMENT_H
#define GAUSS_SESSIONS_STATEMENT_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/moment.h"

struct session;
struct why;

/* Reads the server's clock. */
bool statement_clock(struct session *session, struct moment deadline,
    int64_t *ret_us, struct why *why);

/*
 * Checks the statements of clients, except for this session's. A statement with
 * an unknown start time counts as old, and so does one with a start time in the
 * future, because the clock was set back.
 * *ret_session is the pid of one of them in pg_stat_activity, or 0.
 */
bool statement_is_old(struct session *session, struct moment deadline,
    int64_t since_us, bool *ret_is_old, int64_t *ret_session, struct why *why);

/* Counts the open transactions of clients that began before since_us. */
bool statement_count_transactions(struct session *session,
    struct moment deadline, int64_t since_us, int64_t *ret_number,
    struct why *why);

#endif
