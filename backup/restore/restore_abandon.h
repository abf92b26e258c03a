/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_abandon.h - gaussha restore --abandon: deletes the unpacked backup,
 * and lets the cluster serve its former data again.
 */
#ifndef BACKUP_RESTORE_RESTORE_ABANDON_H
#define BACKUP_RESTORE_RESTORE_ABANDON_H

#include <stdbool.h>

#include "cli/driver.h"

struct restore;

struct abandon_facts {
	const char *name; /* of the resource */
	/* Another node that has an unpacked backup, or "". */
	const char *elsewhere;
	bool has_directory; /* this node has one */
	bool has_replaced;  /* the restore has begun to replace the data */
	bool is_recorded; /* a restore was unfinished when the command began */
	bool is_disabled, has_primary;
	bool is_given_up; /* this node's former data is deleted */
};

/* In their order. */
enum abandon_action {
	ABANDON_NOTHING,
	ABANDON_DISCARD,
	ABANDON_START,
	ABANDON_REBUILD,
};

/* Pure. */
struct driver_step decide_abandon_step(const struct abandon_facts *facts,
    enum abandon_action last, struct why *ret_why);

/* Returns the exit status. */
int restore_abandon(const struct arguments *arguments);

/*
 * Enables the resource, after a cleanup, because Pacemaker does not retry a
 * start that has failed. Does nothing if a primary serves, because a cleanup
 * would disturb it. It is in command_restore.c.
 */
bool restore_start_everywhere(const struct restore *restore, struct why *why);

#endif
