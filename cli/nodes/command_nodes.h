/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_nodes.h - gaussha add and remove, and what gaussha replace shares
 * with them: observe, plan (decide_nodes.h), ask and apply.
 */
#ifndef CLI_NODES_COMMAND_NODES_H
#define CLI_NODES_COMMAND_NODES_H

#include "cli/nodes/decide_nodes.h"
#include "cli/nodes/nodes_observe.h"

struct arguments;

/* Removes a node from the memory of Pacemaker's controllers. */
bool nodes_apply_forget(const char *node, struct why *why);

/* Saves the node's name for a repeated command.  If a new server has a lost
 * node's address, it also makes pcs forget that node: --skip-offline does not
 * skip a server that rejects the token. */
bool nodes_apply_begin_removal(const char *node, bool is_lost, struct why *why);

enum nodes_result {
	NODES_DONE,
	NODES_REFUSED, /* refused or not confirmed; the cluster is unchanged */
	NODES_FAILED,
};

/* Parses NAME or NAME=ADDRESS,ADDRESS; addresses is the option --addr. */
bool nodes_change_parse(const char *operand, const char *addresses,
    struct cluster_node *ret_node, struct why *why);

/* Plans the change, and with --apply makes it.  password: that of hacluster, or
 * "" to read it if it is needed. */
enum nodes_result nodes_change(const struct arguments *arguments,
    const struct nodes_request *request, const char *password, struct why *why);

/* Prints what to do about the credentials on a removed server. */
void nodes_change_warn_of_keys(void);

void command_add_summarise(const struct nodes_facts *facts,
    const struct nodes_plan *plan, struct summary *summary);

#endif
