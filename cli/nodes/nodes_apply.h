/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * nodes_apply.h - carries out a plan of decide_nodes.h.
 */
#ifndef CLI_NODES_NODES_APPLY_H
#define CLI_NODES_NODES_APPLY_H

#include "cli/nodes/decide_nodes.h"

/* Runs the first nsteps steps.  Returns false and sets *why if one fails. */
bool nodes_apply(const struct nodes_facts *facts, struct nodes_plan *plan,
    unsigned nsteps, struct why *why);

/* Removes a node from the memory of Pacemaker's controllers. */
bool nodes_apply_forget(const char *node, struct why *why);

/* Saves the node's name for a repeated command.  If a new server has a lost
 * node's address, it also makes pcs forget that node: --skip-offline does not
 * skip a server that rejects the token. */
bool nodes_apply_begin_removal(const char *node, bool is_lost, struct why *why);

#endif
