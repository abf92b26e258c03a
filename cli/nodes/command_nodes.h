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

/* Makes Pacemaker's controllers drop a node from their node caches. */
bool nodes_apply_forget(const char *node, struct why *why);

/*
 * Saves the node's name, in case the command must be repeated. If a new server
 * has taken the lost node's address, this function also removes pcs's token for
 * that node, because pcs --skip-offline does not skip a server that answers but
 * rejects the token.
 */
bool nodes_apply_begin_removal(const char *node, bool is_lost, struct why *why);

enum nodes_result {
	NODES_DONE,
	NODES_REFUSED, /* refused or not confirmed; the cluster is unchanged */
	NODES_FAILED,
};

/*
 * Parses NAME or NAME=ADDRESS,ADDRESS; the argument "addresses" is the value of
 * the option --addr.
 */
bool nodes_change_parse(const char *operand, const char *addresses,
    struct cluster_node *ret_node, struct why *why);

/*
 * Plans the addition or removal of a node, and carries it out with --apply.
 * "password" is the password of the user hacluster, or "" to read it when it is
 * needed.
 */
enum nodes_result nodes_change(const struct arguments *arguments,
    const struct nodes_request *request, const char *password, struct why *why);

/* Prints what to do about the credentials on a removed server. */
void nodes_change_warn_of_keys(void);

#endif
