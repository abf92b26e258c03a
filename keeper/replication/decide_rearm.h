/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_rearm.h - mode=lite: is the cluster ready for another failover?
 *
 * Runs on the primary's node. If not, the reason includes what the
 * administrator must do.
 */
#ifndef KEEPER_REPLICATION_DECIDE_REARM_H
#define KEEPER_REPLICATION_DECIDE_REARM_H

#include <stdbool.h>

#include "gauss/detail.h"
#include "keeper/record/record.h"

struct why;

/* A known database other than the primary's. */
struct rearm_standby {
	const char *node, *name; /* name: its application_name */
	struct member data;
	bool is_heard, runs, building, receives;
	enum detail detail;
};

struct rearm_facts {
	const struct record *record; /* of the active view */
	const char *primary;         /* name of its node */
	const char *datadir, *names; /* synchronous_standby_names */
	const struct rule *meaning;  /* the rule that the names stand for */
	const char *objection; /* why that rule is weak; "" if it is not */
	/* Seconds until all sessions certainly use the present setting. */
	unsigned unsettled_s;
	/* A running statement is older than the setting and may commit without
	 * a standby. */
	bool is_statement_old;
	unsigned nstandbys;
	struct rearm_standby standbys[RULE_MEMBERS_MAX];
};

/* May older rules be removed after the last rule's barrier? If not, ret_why has
 * the reason. */
bool decide_rearm_settled(const struct rearm_facts *facts, struct why *ret_why);

/* True if nothing is missing. */
bool decide_rearm(const struct rearm_facts *facts, struct why *ret_why);

#endif
