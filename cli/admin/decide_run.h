/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_run.h - decides which node runs the command of `gaussha run`. All
 * nodes decide the same, because only lasting properties of a node count.
 */
#ifndef CLI_ADMIN_DECIDE_RUN_H
#define CLI_ADMIN_DECIDE_RUN_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum run_role {
	RUN_PRIMARY,
	RUN_STANDBY,
	RUN_ANY, /* a standby, or the primary if there is none */
};

struct run_node {
	int64_t id;
	bool is_primary; /* and holds the lease */
	bool is_standby; /* that answers and is not being rebuilt */
	/* Configured to be promoted last or never, so that it has time for
	 * backups. */
	bool is_spare;
};

/* Returns the id of the node, or -1 if none has the role. */
int64_t decide_run(enum run_role role, const struct run_node nodes[], size_t n);

#endif
