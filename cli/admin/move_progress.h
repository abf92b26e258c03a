/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * move_progress.h - tracks a requested promotion in the keeper's status, and
 * describes each step once.  Pure.
 */
#ifndef CLI_ADMIN_MOVE_PROGRESS_H
#define CLI_ADMIN_MOVE_PROGRESS_H

#include <stdbool.h>
#include <stdint.h>

#include "cli/cluster/keeper_status.h"
#include "lib/moment.h"

#define MOVE_NAME_MAX 64

enum move_step {
	MOVE_ASKED,
	MOVE_NO_PRIMARY, /* the old primary has stopped */
	MOVE_GRANTED,    /* the keepers have permitted the promotion */
	MOVE_PRIMARY,    /* the new primary runs */
	/* The new primary's synchronous_standby_names are in effect. */
	MOVE_NAMED,
	MOVE_DONE, /* enough standbys stream: commits are acknowledged */
	MOVE_FAILED,
};

struct move_progress {
	enum move_step step;
	bool is_forced; /* the promotion is a forced one */
	/*
	 * The keeper's status has shown that this promotion is being attempted.
	 */
	bool was_attempted;
	/*
	 * The user was told why the new primary is not the node that the
	 * keepers had predicted.
	 */
	bool is_explained;
	/*
	 * The term (a number that each promotion increases) before the request.
	 */
	int64_t term;
	char from[MOVE_NAME_MAX]; /* the previous primary, or "" */
	/* The requested node, or "" for any node but the old primary. */
	char to[MOVE_NAME_MAX];
	struct moment begun; /* when follow_move() was first called */
};

/*
 * Returns the initial progress. Call it before sending the request, so that
 * later changes of the status can be detected.
 */
struct move_progress move_progress_begin(
    const struct status_database *database, const char *to);

/*
 * Advances move->step according to the keeper's status. Returns true and
 * describes the change in *ret_why if there was one.
 */
bool move_progress_update(struct move_progress *move,
    const struct status_database *database, struct why *ret_why);

/* Describes what the present step waits for. */
void move_progress_awaited(const struct move_progress *move,
    const struct status_database *database, struct why *ret_why);

#endif
