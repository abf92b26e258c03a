/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_lost_monitor.h - has Pacemaker stopped monitoring the database of this
 * node? Pure.
 *
 * Pacemaker considers a recurring monitor active as long as the CIB has its
 * last result. If the executor has dropped the operation, only the next start
 * of the database or a refresh of the resource starts the monitor again. On a
 * primary, a refresh would also restart the clients' address, so it is left to
 * the administrator.
 */
#ifndef KEEPER_PACEMAKER_DECIDE_LOST_MONITOR_H
#define KEEPER_PACEMAKER_DECIDE_LOST_MONITOR_H

#include <stdbool.h>
#include <stdint.h>

/* A monitor is lost if there was none for two intervals and this time, which is
 * longer than a monitor takes before it times out. */
#define LOST_MONITOR_LEAST_MS 60000
/* The same while the interval is unknown, because this keeper has seen no
 * monitor yet. */
#define LOST_MONITOR_UNKNOWN_MS 900000
/* Pacemaker starts the monitors again a moment after maintenance has ended. */
#define LOST_MONITOR_CONFIRMED_MS 10000

struct lost_monitor_facts {
	/* Since the last monitor, or since the first one was expected. */
	int64_t since_ms;
	/* Since Pacemaker was first seen to be in charge of the database
	 * without a monitor; 0: not yet. */
	int64_t managed_ms;
	unsigned interval_s;         /* of the last monitor; 0: unknown */
	bool is_standby, is_primary; /* the role of the database on this node */
	bool has_primary;   /* if there is none, a failover may be running */
	bool was_refreshed; /* since the last monitor */
};

enum lost_monitor {
	LOST_MONITOR_NOT,
	LOST_MONITOR_SUSPECTED, /* nothing is done yet */
	LOST_MONITOR_REPORTED,  /* to the administrator */
	LOST_MONITOR_REFRESHED,
};

enum lost_monitor decide_lost_monitor(const struct lost_monitor_facts *facts);

#endif
