/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_nodes.h - decides whether a node may be added or removed, and plans
 * the steps that are left.  Pure.  doc/developers/operations.md explains their
 * order.
 */
#ifndef CLI_NODES_DECIDE_NODES_H
#define CLI_NODES_DECIDE_NODES_H

#include "cli/nodes/nodes_facts.h"
#include "cli/setup/import_plan.h"

enum nodes_action {
	NODES_RUN, /* the step is a command; all others are printed as comments
		    */
	NODES_SET_VOTES,
	NODES_FORGET, /* repeats the step's crm_node until it has an effect */
	NODES_AWAIT_DEVICE,
	NODES_AWAIT_COPY,
	NODES_AWAIT_NO_FAILURE,
	NODES_AWAIT_JOINED,
	NODES_AWAIT_LEFT,
};

struct nodes_plan {
	struct import_plan script;
	enum nodes_action actions[IMPORT_STEPS_MAX]; /* one for each step */
	unsigned votes;                              /* for NODES_SET_VOTES */
	/* After so many steps the plan must be made again, because the primary
	 * may have moved to the node meanwhile. */
	unsigned npreparing;
	bool allows_lone_primary; /* it sets sync_least=0 */
};

/* These return false and set *why to the first obstacle and its remedy. */
bool decide_nodes_may_add(const struct nodes_facts *facts, struct why *why);
bool decide_nodes_may_remove(const struct nodes_facts *facts, struct why *why);

/* The same for the two halves of gaussha replace, before either has begun.  The
 * facts are those of the lost node. */
bool decide_nodes_may_replace(const struct nodes_facts *facts, struct why *why);
bool decide_nodes_may_add_next(
    const struct nodes_facts *facts, struct why *why);

/* The plan is empty if the node has joined and nothing is left to do. */
void decide_nodes_plan_add(
    const struct nodes_facts *facts, struct nodes_plan *ret_plan);
void decide_nodes_plan_remove(
    const struct nodes_facts *facts, struct nodes_plan *ret_plan);

/* Returns true if the new node's database is to end up synchronous. */
bool decide_nodes_plan_is_synchronous(
    const struct nodes_facts *facts, const struct nodes_database *database);

#endif
