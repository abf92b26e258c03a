/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * selection.h - the database that a command applies to, with the keeper's
 * status of it.
 */
#ifndef CLI_CLUSTER_SELECTION_H
#define CLI_CLUSTER_SELECTION_H

#include <stdbool.h>

#include "cli/cluster/keeper_status.h"
#include "protocol/request.h"

struct why;

struct selection {
	struct keeper_status status;
	const struct status_database *database;
	char name[REQUEST_NAME_MAX];
};

/*
 * Fetches the keeper's status and selects the database of this name, or the
 * only database if name is "". On failure returns false and sets *why;
 * selection_close() is not needed then.
 */
bool selection_open(
    const char *name, struct selection *ret_selection, struct why *why);

/* Like selection_open(), for a selection that is open, closed or all zeros.
 * After a failure it is closed, and its member "database" is NULL. */
bool selection_refresh(
    const char *name, struct selection *selection, struct why *why);

/* Like selection_open(), but returns only the database, or NULL. It is valid
 * until the next call. */
const struct status_database *selection_peek(const char *name, struct why *why);

/* Why selection_open() found no database of this name. */
enum selection_error {
	/* The database exists, or the keeper does not answer. */
	SELECTION_ERROR_NONE,
	SELECTION_ERROR_IS_NODE, /* the name is that of a node */
	SELECTION_ERROR_UNKNOWN,
};

enum selection_error selection_error(const char *name);

void selection_close(struct selection *selection);

#endif
