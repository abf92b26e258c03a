/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_run.h - gaussha run, which runs a command on one node that has a
 * given role.
 */
#ifndef CLI_ADMIN_COMMAND_RUN_H
#define CLI_ADMIN_COMMAND_RUN_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct selection;
struct status_node;
struct why;

/*
 * The role that --on requests. All nodes agree on which node has the role,
 * because the choice uses only properties that rarely change.
 */

enum run_role {
	RUN_PRIMARY,
	RUN_STANDBY,
	RUN_ANY, /* a standby, or the primary if there is none */
};

struct run_node {
	int64_t id;
	bool is_primary; /* a primary that answers and holds its lease */
	bool is_standby; /* a standby that answers and streams */
	/*
	 * The node is configured to be promoted last or never, so it has time
	 * for work such as backups.
	 */
	bool is_spare;
};

/*
 * Returns the id of the node that is to run the command, or -1 if no node has
 * the role.
 */
int64_t decide_run(enum run_role role, const struct run_node nodes[], size_t n);

struct run_node command_run_node_of(const struct status_node *node);

/*
 * Returns 1 if this node is to run the command. Otherwise sets *why, and
 * returns 0 if another node is chosen, or -1 if the choice is not known.
 */
int command_run_is_here(
    const struct selection *selection, enum run_role role, struct why *why);

#endif
