/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * access_plan.h - gathers the facts for the next rules of the packet filter.
 *
 * A database's parameters come from the first of these that has them: its agent
 * on this node, another keeper's order, Pacemaker's configuration, and the last
 * rules.
 */
#ifndef KEEPER_FIREWALL_ACCESS_PLAN_H
#define KEEPER_FIREWALL_ACCESS_PLAN_H

#include "keeper/firewall/access_facts.h"
#include "keeper/firewall/access_gap.h"

/* What is known of a database from its server on this node. */
struct access_server {
	bool has_answered; /* it runs and has answered */
	bool has_routes;
	struct access_routes routes;
	char regions[REGIONS_TEXT_MAX];
};

/* Unused bytes are 0 or copied from the last plan, so memcmp() compares. */
struct access_plan {
	struct access_facts facts;
	struct access_server servers[DATABASES_MAX]; /* of each database */
};

/* is_over: for each database of last, that an agent has ended its rules. */
void access_plan_make(const struct access_facts *last,
    const bool is_over[DATABASES_MAX], struct moment now,
    struct access_plan *ret_plan);

/* Returns the index of the database, or facts->n. */
unsigned access_plan_find(const struct access_facts *facts, const char *name);

/* Returns true if these values of the parameters need rules. */
bool access_plan_is_wanted(
    unsigned local_access, const char *replication_access);

#endif
