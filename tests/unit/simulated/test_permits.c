/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The permits of whole keepers, judged against a former primary's claim. */
#include <string.h>

#include "tests/unit/simulated/script.h"

static struct storage_claim claim;

/* Zeros if the node has none. */
static struct storage_permit
permit_of(const struct node *node)
{
	char text[STORAGE_PERMIT_TEXT_MAX] = "";
	struct storage_permit permit;

	for (unsigned i = 0; i < FILES_MAX; i++)
		if (strstr(node->run[i].name, STORAGE_PERMIT_SUFFIX) != NULL)
			memcpy(text, node->run[i].bytes, node->run[i].size);
	(void)storage_permit_parse(text, &permit);
	return permit;
}

/* The claim has just been touched. */
static enum storage_verdict
verdict_of(const struct node *node)
{
	struct storage_permit permit = permit_of(node);
	struct why why;

	claim.touched_s = (int64_t)permit.met_s;
	return decide_storage_claim(&permit, &claim, claim.touched_s, &why);
}

static void
claim_for(const struct node *primary)
{
	world_pass(REPORTED_MS);
	claim = (struct storage_claim){ true, permit_of(primary), 0 };
	CHECK(claim.holder.is_primary);
	EACH_NODE (node)
		if (node_runs(node))
			CHECK_EQ(verdict_of(node),
			    node == primary ? STORAGE_HELD : STORAGE_SHARED);
}

static void
restart_keepers_and_fail_over(void)
{
	claim_for(cast.primary);
	EACH_NODE (node) {
		node_restart_keeper(node, 200);
		CHECK(STAYS(verdict_of(cast.primary) == STORAGE_HELD, 8000));
	}
	node_power_off(cast.primary, 30000);
	CHECK(AWAIT(script_standby_serves()));
	CHECK_EQ(verdict_of(judge_primary()), STORAGE_INHERITED);
	CHECK(AWAIT(judge_is_whole()));
	claim_for(judge_primary());
}

static void
a_permit_outlasts_its_keeper_and_a_successor_inherits(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, restart_keepers_and_fail_over);
}

static void
boot_all(void)
{
	claim_for(cast.primary);
	EACH_NODE (node)
		node_power_off(node, 3000);
	CHECK(AWAIT(judge_is_whole()));
	CHECK_EQ(verdict_of(judge_primary()), STORAGE_UNDECIDED);
	claim_for(judge_primary());
}

static void
nodes_that_have_all_booted_are_taken_for_clones_at_first(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, boot_all);
}

static void
take_over(void)
{
	unsigned second = ((1U << SIM_NODES_MAX) - 1) & ~cast.primary->cluster;
	const struct request request = { .kind = REQUEST_REGION,
		.region.action = REQUEST_REGION_SWITCH };

	claim_for(cast.primary);
	CHECK(AWAIT(script_refusal(cast.primary, request)[0] == '\0'));
	CHECK(AWAIT(judge_primary() != NULL &&
		    (judge_primary()->bit & second) != 0 &&
		    script_serves(judge_primary())));
	CHECK_EQ(verdict_of(judge_primary()), STORAGE_INHERITED);
	claim_for(judge_primary());
}

static void
the_other_region_inherits_a_shared_storage(void)
{
	struct sim_config config = world_usual_config();

	config.nnodes = SIM_NODES_MAX;
	config.has_regions = true;
	script_run(&config, take_over);
}

CHECK_CASES(a_permit_outlasts_its_keeper_and_a_successor_inherits,
    nodes_that_have_all_booted_are_taken_for_clones_at_first,
    the_other_region_inherits_a_shared_storage)
