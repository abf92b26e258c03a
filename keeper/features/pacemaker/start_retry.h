/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * start_retry.h - makes Pacemaker repeat a failed start of this node's database
 * while clients wait for it, or for gaussha rebuild.
 */
#ifndef KEEPER_FEATURES_PACEMAKER_START_RETRY_H
#define KEEPER_FEATURES_PACEMAKER_START_RETRY_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/background_task.h"
#include "lib/moment.h"

struct database;
struct request;

/*
 * Should Pacemaker repeat the failed start of this node's database now?
 *
 * By itself Pacemaker repeats it after failure-timeout, usually a minute. That
 * is too long while clients wait for this database, as a candidate for
 * promotion or as a synchronous standby.
 *
 * The keeper does not learn of a start that fails before the agent has
 * registered the database, as with a wrong parameter or an unmounted disk.
 */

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

/*
 * Does this node's start action delay a failover? Pacemaker promotes and
 * demotes only after all starts have ended.
 */

struct start_delay_facts {
	/* A switchover to another node has not made it the primary yet. */
	bool is_switching_away;
	bool has_primary;
	/* The record names a newer primary, so this one must be demoted. */
	bool is_primary_replaced;
	/* In a leading region: clients wait, and a promotion could end that. */
	bool do_clients_wait;
	bool is_leading; /* this region leads, or there are no regions */
	/* Another node could be promoted, with or without an allowed loss. */
	bool has_other_candidate;
};

bool decide_start_delays_failover(const struct start_delay_facts *facts);

struct start_retry {
	struct moment registered_at; /* the agent's last registration */
	/* 0: the last start did not fail, or its failure was cleared. */
	struct moment failed_at;
	int64_t took_ms;                  /* duration of that start */
	struct moment clients_wait_since; /* 0: they do not wait */
	bool is_ordered;   /* gaussha rebuild needs a start action */
	bool has_given_up; /* no more retries for this failure and this wait */
	struct background_task task;
};

/* An agent is about to register the database. A start does that when it begins
 * and when it ends. */
void start_retry_on_registration(struct database *database,
    const struct request *request, struct moment now);

/* Gathers the facts for decide_start_delays_failover(), and returns its
 * verdict. */
bool start_retry_delays_failover(
    const struct database *database, struct moment now);

/* Must be called often. */
void start_retry_tick(struct database *database, struct moment now);

#endif
