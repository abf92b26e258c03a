/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/decide_run.h"

static bool
is_better(const struct run_node *node, const struct run_node *best)
{
	if (best == NULL || node->is_spare != best->is_spare)
		return best == NULL || node->is_spare;
	return node->id < best->id;
}

int64_t
decide_run(enum run_role role, const struct run_node nodes[], size_t n)
{
	const struct run_node *standby = NULL, *primary = NULL;

	for (size_t i = 0; i < n; i++) {
		if (nodes[i].is_primary)
			primary = &nodes[i];
		if (nodes[i].is_standby && is_better(&nodes[i], standby))
			standby = &nodes[i];
	}
	if (role == RUN_PRIMARY || (role == RUN_ANY && standby == NULL))
		return primary == NULL ? -1 : primary->id;
	return standby == NULL ? -1 : standby->id;
}
