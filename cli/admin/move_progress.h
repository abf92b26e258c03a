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

struct why;

#define MOVE_NAME_MAX 64

enum move_step {
	MOVE_ASKED,
	MOVE_NO_PRIMARY, /* the old primary has stopped */
	MOVE_GRANTED,    /* the keepers have recorded a new term */
	MOVE_PRIMARY,    /* the new primary runs */
	MOVE_NAMED,      /* its synchronous_standby_names are in effect */
	MOVE_DONE,       /* enough standbys stream: commits are acknowledged */
	MOVE_FAILED,
};

struct move_progress {
	enum move_step step;
	bool is_forced;           /* by REQUEST_FORCE */
	bool was_attempted;       /* the keepers have reported the attempt */
	bool is_explained;        /* an unexpected successor was explained */
	int64_t term;             /* the record's term before the request */
	char from[MOVE_NAME_MAX]; /* the previous primary, or "" */
	char to[MOVE_NAME_MAX];   /* the requested node, "" for any other */
	struct moment begun;      /* set by the first follow_move() */
};

/* Saves the state before the request is sent. */
struct move_progress move_progress_begin(
    const struct status_database *database, const char *to);

/* Returns true and sets *ret_why if there was progress. */
bool move_progress_update(struct move_progress *move,
    const struct status_database *database, struct why *ret_why);

/* Describes what the present step waits for. */
void move_progress_awaited(const struct move_progress *move,
    const struct status_database *database, struct why *ret_why);

#endif
