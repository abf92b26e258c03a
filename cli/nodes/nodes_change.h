/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * nodes_change.h - the course of gaussha add, remove and replace: observe,
 * plan, ask and apply.
 */
#ifndef CLI_NODES_NODES_CHANGE_H
#define CLI_NODES_NODES_CHANGE_H

#include "cli/nodes/nodes_observe.h"

struct arguments;

enum nodes_result {
	NODES_DONE,
	NODES_REFUSED, /* or not confirmed; the cluster is unchanged */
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

/* The whole of gaussha add or remove.  Completes the request from the
 * arguments, and returns the exit status. */
int nodes_change_run(
    const struct arguments *arguments, struct nodes_request *request);

nodes_summariser command_add_summarise;

#endif
