/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * firewalld_nodes.h - keeps Corosync's addresses, and no others, in the sets of
 * lib/firewalld_sets.h, and closes pcsd to all other hosts. Does nothing on a
 * host without these sets.
 */
#ifndef KEEPER_FEATURES_ACCESS_FIREWALLD_NODES_H
#define KEEPER_FEATURES_ACCESS_FIREWALLD_NODES_H

#include <stdbool.h>

#include "lib/background_task.h"
#include "lib/moment.h"
#include "lib/why.h"
#include "links/config.h"

struct keeper;

#define FIREWALLD_NODES_SETS 2 /* IPv4 and IPv6 */

/* The result of the child process, in shared memory. */
struct firewalld_outcome {
	struct why why;
	/* The last run has closed pcsd's port to hosts outside the cluster. */
	bool has_closed;
	struct why left_open; /* why that port was left open, or "" */
	/* The nodes that each set was last filled with. */
	struct config_node filled[FIREWALLD_NODES_SETS][CONFIG_NODES_MAX];
};

/* The state of firewalld_nodes.c. */
struct firewalld_nodes {
	struct background_task writer;
	struct firewalld_outcome *outcome; /* shared with the writer */
	/* Hash of Corosync's list of nodes, to detect a change. */
	uint32_t nodes;
	struct moment changed_at, tried_at;
	bool has_failed, was_left_open;
};

/* Must be called often; does not block. */
void firewalld_nodes_tick(struct keeper *keeper, struct moment now);

#endif
