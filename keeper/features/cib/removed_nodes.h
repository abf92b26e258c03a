/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * removed_nodes.h - makes Pacemaker's controllers forget the nodes that were
 * removed from the cluster (ocf/pacemaker.h), so that a new node can have the
 * id of a removed one.
 */
#ifndef KEEPER_FEATURES_CIB_REMOVED_NODES_H
#define KEEPER_FEATURES_CIB_REMOVED_NODES_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/background_task.h"
#include "lib/moment.h"

struct keeper;

/*
 * May a node that is not in corosync.conf be removed from the caches of
 * Pacemaker's controllers?
 *
 * Only if the node was also removed from the CIB, or if another node has its
 * id. Otherwise Pacemaker may still have to fence it.
 */

struct removed_node_facts {
	bool is_lost;     /* the controller has seen the node leave */
	bool is_replaced; /* corosync.conf gives its id to another node */
	bool is_in_cib;
};

bool decide_removed_node(const struct removed_node_facts *facts);

/*
 * Returns true if it is time to search the controller's cache for removed
 * nodes. changed_ms is the time since corosync.conf changed, searched_ms the
 * time since the last search. is_done says that a search since that change has
 * found no removed node. After a change the search is repeated often, because
 * pcs removes a node from the CIB later than from corosync.conf.
 */
bool decide_removed_node_search(
    bool is_done, int64_t changed_ms, int64_t searched_ms);

/* The state of removed_nodes.c. */
struct removed_nodes {
	struct background_task task;
	struct moment changed, searched_at;
	uint32_t nodes; /* hash of the nodes in corosync.conf */
	bool is_done;   /* the controller's cache has no removed node */
};

/* Must be called often. */
void removed_nodes_tick(struct keeper *keeper, struct moment now);

#endif
