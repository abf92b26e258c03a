/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * former_values.h - records what gaussha set overwrites on this node, for a
 * server that does not start with the change: gauss/markers/untried.h.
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
	bool is_rejected;          /* this node does not write the change */
	const bool *is_reloadable; /* for each item */
};

/* Copies postgresql.conf before a change is queued. The primary may send its
 * changed file before this node applies its queue. */
void former_values_save_file(const char *database, const char *conf);

/* Call this before the change is written. */
bool former_values_record(const struct change *change,
    const struct former_facts *facts, struct why *why);

#endif
