/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * nodes_status.h - reads from the status of the keeper and of Pacemaker what
 * matters for a node that joins or leaves.  Pure.
 */
#ifndef CLI_NODES_NODES_STATUS_H
#define CLI_NODES_NODES_STATUS_H

#include "cli/nodes/decide_nodes.h"
#include "cli/setup/awaited_state.h"

struct nodes_pacemaker {
	char known[NODES_LIST_MAX], online[NODES_LIST_MAX];
	char unclean[NODES_LIST_MAX];
};

/* Parses the XML of crm_mon. */
bool nodes_status_parse(const char *xml, size_t n,
    struct nodes_pacemaker *ret_pacemaker, struct why *why);

/* status: the database in the keeper's status, or NULL.  Needs the node, the
 * other nodes and the resource in the facts. */
void nodes_status_read(const struct json_value *status,
    struct nodes_facts *facts, struct nodes_database *database);

struct nodes_goal {
	enum nodes_action action; /* the state to wait for */
	const char *node;
	bool is_synchronous;
};

/* An await_reader whose context is a struct nodes_goal. */
void nodes_status_awaited(const void *context, const struct json_value *status,
    struct awaited_state *ret_state);

#endif
