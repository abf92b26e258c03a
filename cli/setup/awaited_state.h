/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * awaited_state.h - finds out from the keeper's status whether the database has
 * reached the state for which a plan waits.  Pure.
 */
#ifndef CLI_SETUP_AWAITED_STATE_H
#define CLI_SETUP_AWAITED_STATE_H

#include <stdbool.h>

#include "cli/json_read.h"
#include "cli/setup/import_plan.h"

struct awaited_state {
	bool is_reached;
	struct why missing; /* what is still missing, or "" */
	/* A node whose database does not run, or "".  Pacemaker may have stored
	 * the reason. */
	char stopped[64];
	/* All nodes are healthy, and only a takeover is not possible yet. */
	bool is_settling;
	bool needs_repair; /* waiting may not help */
	int percent;       /* of the copy that is under way, or 0 */
};

/* database: an element of the list "databases" in the keeper's status, or NULL
 * if there is none yet. */
void awaited_state_read(enum import_await what,
    const struct json_value *database, struct awaited_state *ret_state);

/* Returns true if the node's database is the primary, or a standby that
 * receives from its primary. */
bool awaited_state_is_healthy(
    const struct json_value *node, struct awaited_state *state);

/* Returns true if gaussha check would not warn about the next failure. */
bool awaited_state_is_safe(
    const struct json_value *database, struct awaited_state *state);

#endif
