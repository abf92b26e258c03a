/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * known_nodes.h - the cluster nodes that Pacemaker's controller has in its
 * cache, and how to remove one from it.
 *
 * A controller identifies a node by its id.  pcs gives a new node the lowest
 * free id, which may be that of a removed node.  While the controllers still
 * have the removed node in their caches, they use its name for the new one,
 * which then stays "pending".
 *
 * `crm_node --remove` removes a node from the caches.  From Pacemaker 2.0.5 to
 * 2.1.6 it closes its connection without waiting for the controller, which then
 * often never reads the request.
 */
#ifndef OCF_KNOWN_NODES_H
#define OCF_KNOWN_NODES_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/moment.h"
#include "ocf/pacemaker.h"

struct why;

struct known_node {
	uint32_t id;  /* 0: the controller has not seen it as a member */
	bool is_lost; /* it has left the cluster */
	char name[NODE_NAME_MAX];
};

struct known_nodes {
	unsigned n;
	struct known_node nodes[NODES_MAX];
};

/* list is the output of `crm_node --list`. */
void known_nodes_parse(const char *list, struct known_nodes *ret_known);

bool known_nodes_read(
    struct known_nodes *ret_known, struct moment deadline, struct why *why);

/* Returns NULL if the controller does not know the node. */
const struct known_node *known_nodes_find(
    const struct known_nodes *known, const char *name);
const struct known_node *known_nodes_at(
    const struct known_nodes *known, uint32_t id);

/*
 * Repeats `crm_node --remove` until the controller of this node has removed the
 * node from its cache. The request goes to all controllers. It also removes the
 * node from the CIB.
 */
bool known_nodes_forget(
    const char *name, struct moment deadline, struct why *why);

#endif
