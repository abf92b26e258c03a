/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * absence_log.h - logs why there is no connection to corosync, and each other
 * reason that follows, but only a few lines a minute.
 */
#ifndef CPG_ABSENCE_LOG_H
#define CPG_ABSENCE_LOG_H

#include "lib/moment.h"
#include "lib/why.h"

/* Zeroed while there is a connection. */
struct absence_log {
	struct why last;     /* "": nothing was logged */
	struct moment begun; /* the minute in which nlines were logged */
	unsigned nlines;
};

void absence_log_add(
    struct absence_log *absence, const char *reason, struct moment now);

#endif
