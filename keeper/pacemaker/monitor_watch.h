/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * monitor_watch.h - detects when Pacemaker has stopped monitoring this node's
 * database, and restarts the monitor of a standby.
 */
#ifndef KEEPER_PACEMAKER_MONITOR_WATCH_H
#define KEEPER_PACEMAKER_MONITOR_WATCH_H

#include <stdbool.h>

#include "lib/background_task.h"
#include "lib/moment.h"

struct database;
struct why;

struct monitor_watch {
	unsigned interval_s; /* of the last monitor; 0: unknown */
	/* The last monitor, or the time from which one is expected. */
	struct moment since;
	/* When Pacemaker was first seen to be in charge of the database since
	 * then; 0: not yet. */
	struct moment managed_since;
	struct moment reviewed;  /* when monitor_watch_review() last ran */
	struct moment looked_at; /* Pacemaker's tools were called */
	bool was_refreshed;      /* since the last monitor */
	bool is_lost; /* Pacemaker should run the monitor but does not */
	struct background_task tool;
};

/* A recurring monitor has registered the database. */
void monitor_watch_on_monitor(
    struct database *database, unsigned interval_s, struct moment now);

/* Must be called often. */
void monitor_watch_review(struct database *database, struct moment now);

/* Sets ret_why to the problem, or to "" while the database is monitored. */
void monitor_watch_why(
    const struct database *database, struct moment now, struct why *ret_why);

#endif
