/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * nodes_observe.h - fills in struct nodes_facts without changing anything.
 */
#ifndef CLI_NODES_NODES_OBSERVE_H
#define CLI_NODES_NODES_OBSERVE_H

#include "cli/nodes/decide_nodes.h"
#include "cli/setup/await_database.h"

/*
 * The nodes_status_*() functions extract the facts about a joining or leaving
 * node from the keeper's and Pacemaker's status. Pure.
 */

struct nodes_pacemaker {
	char known[NODES_LIST_MAX], online[NODES_LIST_MAX];
	char unclean[NODES_LIST_MAX];
};

/* Parses the XML of crm_mon. */
bool nodes_status_parse(const char *xml, size_t n,
    struct nodes_pacemaker *ret_pacemaker, struct why *why);

/*
 * Fills in *database from the argument "status", which is that database in the
 * keeper's status, or NULL. facts->node, facts->others and database->resource
 * must be set already.
 */
void nodes_status_read(const struct status_database *status,
    struct nodes_facts *facts, struct nodes_database *database);

struct nodes_goal {
	enum nodes_action action; /* the state to wait for */
	const char *node;
	bool is_synchronous;
};

/*
 * A callback for await_database_until() that tests whether the node has reached
 * the awaited state. Its context is a struct nodes_goal.
 */
void nodes_status_awaited(const void *context,
    const struct status_database *status, struct awaited_state *ret_state);

struct nodes_request {
	struct cluster_node node; /* with the addresses that were typed */
	const char *gateway;      /* "" for the gateway of the default route */
	bool joins, is_replacement;
};

/* Returns false and sets *why if this node has no running cluster, or a new
 * node's address is unknown.  For a node that is to be replaced, it observes
 * only the members and the databases. */
bool nodes_observe(const struct nodes_request *request,
    struct nodes_facts *ret_facts, struct why *why);

/*
 * Returns true if pcs, Pacemaker or UNFINISHED_REMOVE remembers the node.
 * This distinguishes a removed node from a mistyped name.
 */
bool nodes_observe_was_listed(const char *node);

/* Returns true if the node's pcsd accepts connections. */
bool nodes_observe_answers(const struct cluster_node *node);

/* Returns true if the server at the node's address rejects the token of pcs. */
bool nodes_observe_rejects_token(const char *node);

#endif
