/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * differences.h - names the settings and rules in which standbys differ from
 * the primary, and the commands that make them equal.
 *
 * The keepers exchange only hashes.  The files are fetched when those differ.
 */
#ifndef CLI_SETTINGS_DIFFERENCES_H
#define CLI_SETTINGS_DIFFERENCES_H

#include <stdbool.h>
#include <stdio.h>

struct keeper_status;
struct settings_reply;
struct status_database;

struct node_files {
	const char *name;
	/*
	 * The node's settings and pg_hba.conf rules, from its reply to the
	 * request "list".
	 */
	const struct settings_reply *reply;
};

/*
 * Prints a line for each pg_hba.conf rule, and with has_settings for each
 * setting, in which a node differs from nodes[0]. The suggested commands name
 * the database unless it is "". Returns a bit for each node that differs.
 */
unsigned differences_print(const struct node_files nodes[], unsigned n,
    bool has_settings, const char *database, FILE *out);

/*
 * Returns the lines of differences_print() for this database, or "". They are
 * valid until the next call. The nodes' files are fetched again only if the
 * hash of a node's configuration has changed.
 */
const char *differences_find(
    const struct keeper_status *status, const struct status_database *database);

/* Returns true if the last call of differences_find() has named this node. */
bool differences_concern(const char *node);

/*
 * With this variable in the environment, neither the values of settings nor the
 * rules of pg_hba.conf are printed.
 */
#define DIFFERENCES_WITHOUT_VALUES "GAUSSHA_WITHOUT_VALUES"

#endif
