/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * corosync_log.h - rate-limited warnings about corosync and its messages.
 */
#ifndef CPG_COROSYNC_LOG_H
#define CPG_COROSYNC_LOG_H

#include "lib/moment.h"
#include "lib/why.h"
#include "lib/wire.h"

/*
 * The absence log says why there is no connection to corosync, and each other
 * reason that follows, but only a few lines a minute.
 */

/* Zeroed while there is a connection. */
struct absence_log {
	struct why last;     /* "": nothing was logged */
	struct moment begun; /* the minute in which nlines were logged */
	unsigned nlines;
};

void corosync_log_absence(
    struct absence_log *absence, const char *reason, struct moment now);

/*
 * Logs packets that cannot be used, at most once a minute for each sender and
 * fault, so that a node that repeats them does not fill the log.
 */
void corosync_log_bad_packet(uint32_t sender, enum wire_fault fault,
    unsigned version, struct moment now);

#endif
