/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * survive_plan.h - determines which nodes are lost, and plans the commands that
 * reduce the cluster to the remaining ones.  Pure.
 */
#ifndef CLI_SURVIVE_SURVIVE_PLAN_H
#define CLI_SURVIVE_SURVIVE_PLAN_H

#include <stdbool.h>

#include "cli/common/settings.h"
#include "cli/plan/import_plan.h"

struct why;

struct survive_node {
	char name[SETTINGS_NAME_MAX];
	unsigned naddresses;
	/* pointing into the settings */
	const char *addresses[SETTINGS_LINKS_MAX];
	bool is_here;
};

struct survive_plan {
	unsigned nnodes;
	struct survive_node nodes[SETTINGS_NODES_MAX];
	struct why lost, left; /* "n1 and n3" */
	/* Only one node remains.  It has to remove the others from its
	 * corosync.conf before the steps. */
	bool is_alone;
	struct import_plan steps;
};

/* settings: corosync's nodelist and members. resource: the database resource.
 * Returns false and sets *why if no node is lost. */
bool survive_plan_make(const struct settings *settings, const char *resource,
    struct survive_plan *ret_plan, struct why *why);

#endif
