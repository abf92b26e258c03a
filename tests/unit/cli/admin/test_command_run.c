/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/command_run.h"

#include "tests/unit/check.h"

static void
one_node_of_the_role_runs_it(void)
{
	struct run_node nodes[] = { { .id = 3, .is_standby = true },
		{ .id = 1, .is_primary = true },
		{ .id = 2, .is_standby = true } };

	CHECK_EQ(decide_run(RUN_PRIMARY, nodes, 3), 1);
	CHECK_EQ(decide_run(RUN_STANDBY, nodes, 3), 2);
	CHECK_EQ(decide_run(RUN_ANY, nodes, 3), 2);
	nodes[0].is_spare = true;
	CHECK_EQ(decide_run(RUN_STANDBY, nodes, 3), 3);
	nodes[2].is_spare = true;
	CHECK_EQ(decide_run(RUN_STANDBY, nodes, 3), 2);
}

static void
without_a_standby_only_any_runs_on_the_primary(void)
{
	const struct run_node nodes[] = { { .id = 2 },
		{ .id = 1, .is_primary = true } };

	CHECK_EQ(decide_run(RUN_STANDBY, nodes, 2), -1);
	CHECK_EQ(decide_run(RUN_ANY, nodes, 2), 1);
	CHECK_EQ(decide_run(RUN_ANY, nodes, 1), -1);
	CHECK_EQ(decide_run(RUN_PRIMARY, nodes, 1), -1);
}

CHECK_CASES(one_node_of_the_role_runs_it,
    without_a_standby_only_any_runs_on_the_primary)
