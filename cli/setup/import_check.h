/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * import_check.h - checks that a node.conf describes a possible cluster, and
 * finds its nodes.  Pure.
 */
#ifndef CLI_SETUP_IMPORT_CHECK_H
#define CLI_SETUP_IMPORT_CHECK_H

#include <stdbool.h>

#include "cli/settings.h"
#include "cli/setup/import_mapping.h"
#include "cli/setup/import_plan.h"

/* A node.conf that is being converted into a plan. */
struct plan_of {
	const struct node_conf *conf;
	const struct import_here *here;
	struct import_plan *plan;
	struct why *why;
	unsigned nhosts;
	char hosts[IMPORT_HOSTS_MAX][8]; /* section names: "host1" */
	/* Their node names.  A host that is not a member yet is named after its
	 * section. */
	char names[IMPORT_HOSTS_MAX][SETTINGS_VALUE_MAX];
	bool is_member[IMPORT_HOSTS_MAX]; /* of the cluster on this host */
};

/* The names of the zones' sections. */
extern const char import_check_zones[IMPORT_ZONES_MAX][8];

/* Fills in the hosts.  Returns false and sets *of->why if the file is invalid.
 * The functions that make the plan do not check the values again. */
bool import_check(struct plan_of *of);

#endif
