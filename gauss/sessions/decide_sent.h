/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_sent.h - checks whether all connected standbys have flushed a
 * primary's WAL up to a position.
 */
#ifndef GAUSS_SESSIONS_DECIDE_SENT_H
#define GAUSS_SESSIONS_DECIDE_SENT_H

#include <stdbool.h>

#include "gauss/sessions/session.h"

bool decide_sent(
    const struct sender senders[], unsigned nsenders, struct lsn end);

#endif
