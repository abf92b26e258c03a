/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_start_retry.h - should Pacemaker repeat the failed start of this
 * node's database now? Pure.
 *
 * By itself Pacemaker repeats it after failure-timeout, usually a minute. That
 * is too long while clients wait for this database, as a candidate for
 * promotion or as a synchronous standby.
 */
#ifndef KEEPER_PACEMAKER_DECIDE_START_RETRY_H
#define KEEPER_PACEMAKER_DECIDE_START_RETRY_H

#include <stdbool.h>
#include <stdint.h>

/* Time from a failed start, and from the beginning of the clients' wait, to the
 * next attempt. */
#define START_RETRY_PAUSE_MS 4000
/* Pacemaker promotes no node while a start is running, so a start that took
 * longer than this to fail is not repeated early. */
#define START_RETRY_SLOW_MS 5000
/* A retry removes the failure from crm_mon for a moment. If clients have waited
 * this long, an administrator must be able to read it. */
#define START_RETRY_GIVE_UP_MS 120000

struct start_retry_facts {
	int64_t took_ms;   /* duration of the failed start */
	int64_t failed_ms; /* time since it failed */
	int64_t waited_ms; /* how long clients have waited; 0: they do not */
	bool has_primary;
	/* Without a primary: a failover can end without this node. */
	bool has_other_candidate;
	/* With a primary: Pacemaker may be reloading it (agent_reload.h). */
	bool may_be_reloaded;
};

bool decide_start_retry(const struct start_retry_facts *facts);

#endif
