/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * former_values.h - records the values that gaussha set overwrites on this
 * node, so that they can be restored if the server does not start with the new
 * ones; see gauss/markers/untried.h.
 */
#ifndef CLI_SETTINGS_FORMER_VALUES_H
#define CLI_SETTINGS_FORMER_VALUES_H

#include <stdbool.h>

struct change;
struct instance;
struct why;

struct former_facts {
	const char *database;
	const struct instance *instance;
	const char *conf; /* the present text of postgresql.conf */
	bool server_answers;
	bool is_rejected; /* this node has rejected the change */
	/* For each item of the change, whether a reload applies it. */
	const bool *is_reloadable;
};

/*
 * Saves a copy of postgresql.conf before a change is queued, because the
 * primary may overwrite this node's file with its changed one before this node
 * applies the change.
 */
void former_values_save_file(const char *database, const char *conf);

/*
 * Records the values that the change will overwrite. Call it before the change
 * is written.
 */
bool former_values_record(const struct change *change,
    const struct former_facts *facts, struct why *why);

#endif
