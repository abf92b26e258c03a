/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * node_list.h - parses the nodes on the command line: "n2", which must be
 * resolvable, or "n2=10.0.0.12,10.1.0.12".
 */
#ifndef CLI_SETUP_NODE_LIST_H
#define CLI_SETUP_NODE_LIST_H

#include "cli/setup/create_observe.h"

/* Parses the nodes in the arguments, or takes those of the existing cluster,
 * and moves the local node to the first place. */
void node_list_read(
    const struct arguments *arguments, struct create_facts *facts);

/* Parses a single operand.  Returns false if it is invalid.  Pure. */
bool node_list_parse(const char *operand, struct cluster_node *ret_node);

/*
 * Resolves the node's name to an address other than a loopback address, of
 * IPv4 if there is one. Sets
 * *ret_problem if the name is unknown.
 */
void node_list_resolve(struct cluster_node *node, struct why *ret_problem);

#endif
