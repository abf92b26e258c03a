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

#define HANDOVER_NAME_MAX 64

enum handover_step {
	HANDOVER_ASKED,
	HANDOVER_NO_PRIMARY, /* the old primary has stopped */
	HANDOVER_GRANTED,    /* the keepers have recorded a new term */
	HANDOVER_PRIMARY,    /* the new primary runs */
	HANDOVER_NAMED,      /* its synchronous_standby_names are in effect */
	HANDOVER_DONE, /* enough standbys stream: commits are acknowledged */
	HANDOVER_FAILED,
};

struct handover {
	enum handover_step step;
	bool is_forced;     /* by REQUEST_FORCE */
	bool was_attempted; /* the keepers have reported the attempt */
	bool is_explained;  /* why another node was promoted than announced */
	int64_t term;       /* the record's term before the request */
	char from[HANDOVER_NAME_MAX]; /* the previous primary, or "" */
	char to[HANDOVER_NAME_MAX];   /* the requested node, "" for any other */
	struct moment begun;          /* set by the first follow_handover() */
};

/* Saves the state before the request is sent. */
struct handover handover_begin(
    const struct status_database *database, const char *to);

/* Returns true and sets *ret_why if there was progress. */
bool handover_update(struct handover *handover,
    const struct status_database *database, struct why *ret_why);

/* Describes what the present step waits for. */
void handover_awaited(const struct handover *handover,
    const struct status_database *database, struct why *ret_why);

#endif
