/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * await_database.h - waits for a state of the database, and prints what is
 * still missing whenever that changes.
 */
#ifndef CLI_SETUP_AWAIT_DATABASE_H
#define CLI_SETUP_AWAIT_DATABASE_H

#include <stdbool.h>
#include <stdint.h>

#include "cli/cluster/keeper_status.h"
#include "cli/setup/plan.h"

/*
 * The next three functions find out from the keeper's status whether the
 * database has reached the state for which a plan waits.  Pure.
 */

struct awaited_state {
	bool is_reached;
	struct why missing; /* what is still missing, or "" */
	/* A node whose database does not run, or "".  Pacemaker may have stored
	 * the reason. */
	char stopped[64];
	/* All nodes are healthy, but no standby could take over yet. */
	bool is_settling;
	bool needs_repair; /* waiting may not help */
	int percent;       /* progress of a standby's running rebuild, or 0 */
};

/*
 * Finds out whether the database has reached the awaited state. database is
 * NULL if the keeper does not know it yet.
 */
void await_read_state(enum plan_await what,
    const struct status_database *database, struct awaited_state *ret_state);

/* Returns true if the node's database is the primary, or a standby that
 * receives from its primary. */
bool await_is_healthy(
    const struct status_node *node, struct awaited_state *state);

/*
 * Returns true if there is a primary, and a standby could take over if it
 * failed now.
 */
bool await_is_safe(
    const struct status_database *database, struct awaited_state *state);

/*
 * Waits until the named database has reached this state. Returns false and sets
 * *why after a timeout.
 */
bool await_database(const char *name, enum plan_await what, struct why *why);

/* Like await_read_state(), for the caller's own condition. */
typedef void await_reader(const void *context,
    const struct status_database *database, struct awaited_state *ret_state);

/*
 * Like await_database(), but waits up to ms for the condition that reader()
 * tests. The timeout restarts whenever the rebuild of a standby makes progress.
 */
bool await_database_until(const char *name, await_reader *reader,
    const void *context, int64_t ms, struct why *why);

#endif
