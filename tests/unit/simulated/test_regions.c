/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Two regions of three nodes.  The primary's region is the first. */
#include <stdlib.h>

#include "keeper/features/region/region_findings.h"
#include "tests/unit/simulated/script.h"

static void
run(void (*script)(void))
{
	struct sim_config config = world_usual_config();

	config.nnodes = SIM_NODES_MAX;
	config.has_regions = true;
	script_run(&config, script);
}

/* For a long history. */
static void
run_one_seed(void (*script)(void))
{
	setenv("SEED", "1", 0);
	run(script);
}

static unsigned
second_region(void)
{
	return ((1U << SIM_NODES_MAX) - 1) & ~cast.primary->cluster;
}

static struct node *
second_node(void)
{
	return world_first_in(second_region());
}

static const struct database *
database_of(const struct node *node)
{
	return &node->keeper.databases.all[0];
}

static unsigned
primaries(void)
{
	unsigned nodes = 0;

	EACH_NODE (node)
		if (server_is_primary(node))
			nodes |= node->bit;
	return nodes;
}

static const char *
refusal(struct node *node, enum request_region action)
{
	return script_refusal(node, (struct request){ .kind = REQUEST_REGION,
					.region.action = action });
}

static void
cut_link(void)
{
	EACH_IN (node, second_region())
		node->side = 1;
}

static void
pause_second_region(void)
{
	world.healthy = cast.primary;
	CHECK(script_set_pause(second_node(), true));
	CHECK(AWAIT(database_of(cast.primary)->region.other.is_paused));
	CHECK_HAS(refusal(cast.primary, REQUEST_REGION_SWITCH),
	    "the other region is paused");
	CHECK(script_set_pause(second_node(), false));
}

static void
a_switch_to_a_paused_region_is_refused(void)
{
	run(pause_second_region);
}

static bool
all_hear(void)
{
	EACH_NODE (node)
		if (!node->keeper_runs || node->keeper.databases.n == 0 ||
		    !region_state_facts(database_of(node), sim_moment_now())
			 .is_reporting)
			return false;
	return true;
}

static bool
has_fault(const struct node *node, const char *id)
{
	static struct findings findings;

	findings.n = 0;
	region_findings_add(database_of(node), sim_moment_now(), &findings);
	for (unsigned i = 0; i < findings.n; i++)
		if (strcmp(findings.list[i].id, id) == 0)
			return findings.list[i].severity == SEVERITY_FAULT &&
			       strstr(findings.list[i].remedy,
				   "corosync-keygen") != NULL;
	return false;
}

/* The disks are as a release has left them that needed no key. */
static void
restart_without_keys(void)
{
	EACH_NODE (node) {
		node->lacks_region_key = true;
		node->has_region_mark = false;
	}
	world_pass(6000);
	EACH_NODE (node) {
		node_restart_keeper(node, 0);
		world_pass(3000);
	}
}

static void
bring_keys_one_by_one(void)
{
	restart_without_keys();
	CHECK(AWAIT(all_hear()) && script_primary_lives());
	CHECK(has_fault(cast.primary, "region_unsigned"));
	CHECK_HAS(refusal(second_node(), REQUEST_REGION_FOLLOW), "not signed");
	EACH_NODE (node) {
		CHECK(!decide_region_trust_requires(
		    database_of(cast.primary), sim_moment_now()));
		node->lacks_region_key = false;
		CHECK(STAYS(all_hear(), 6000));
	}
	EACH_NODE (node)
		CHECK(AWAIT(node->has_region_mark));
	CHECK(all_hear() && script_primary_lives());
}

static void
regions_that_were_attached_without_a_key_continue_with_a_fault(void)
{
	run_one_seed(bring_keys_one_by_one);
}

static void
meet_new_region(void)
{
	struct node *primary = cast.primary;

	restart_without_keys();
	primary->has_other_region = false;
	node_restart_keeper(primary, 0);
	world_pass(3000);
	CHECK(
	    STAYS(!primary->has_other_region &&
		      !moment_is_set(database_of(primary)->region.received_at),
		12000));
	CHECK(has_fault(primary, "region_key"));
	primary->lacks_region_key = false;
	CHECK(AWAIT(primary->has_other_region) && primary->has_region_mark);
	CHECK(STAYS(
	    !moment_is_set(database_of(primary)->region.received_at), 6000));
	EACH_NODE (node)
		node->lacks_region_key = false;
	CHECK(AWAIT(all_hear()) && script_primary_lives());
}

static void
a_new_region_is_neither_trusted_nor_believed_without_the_key(void)
{
	run_one_seed(meet_new_region);
}

static void
cut_all_power(void)
{
	EACH_NODE (node)
		node_power_off(node, world_between(3000, 6000));
	CHECK(STAYS((primaries() & second_region()) == 0, 6000));
	CHECK(AWAIT(judge_is_whole() || (primaries() & second_region()) != 0));
	CHECK_EQ(primaries() & second_region(), 0);
}

static void
after_a_power_cut_of_both_the_same_region_leads(void)
{
	run(cut_all_power);
}

static bool
has_address(unsigned nodes)
{
	EACH_IN (node, nodes)
		if (node->has_address)
			return true;
	return false;
}

static void
take_over_from_running_region(void)
{
	unsigned first = cast.primary->cluster;

	cut_link();
	CHECK(
	    AWAIT(refusal(second_node(), REQUEST_REGION_TAKEOVER)[0] == '\0'));
	world.taking_over = second_region();
	world.disowned = first;
	CHECK(AWAIT(
	    has_address(second_region()) && script_serves(judge_primary())));
	CHECK(script_primary_lives() && cast.primary->has_address);

	faults_heal();
	CHECK(AWAIT((primaries() & first) == 0 && !has_address(first)));
	world.disowned = 0;
	CHECK(AWAIT(
	    region_state_own(database_of(cast.primary)).stance == REGION_HELD));
	CHECK(
	    STAYS((primaries() & first) == 0 && script_serves(judge_primary()),
		4000));
	CHECK_STR(refusal(cast.primary, REQUEST_REGION_FOLLOW), "");
}

static void
a_region_that_was_declared_lost_stops_when_it_reaches_the_other(void)
{
	run(take_over_from_running_region);
}

/* A cascade gets ahead if it streams from the primary, as during a switch. */
static void
overtake_leader(void)
{
	struct node *leader = second_node(), *cascade;

	if (leader->server.role != ROLE_STANDBY)
		leader = leader->server.source;
	cascade = world_first_in(second_region() & ~leader->bit);
	leader->server.lags_until = NEVER;
	world_pass(3000);
	cascade->server.wal = cast.primary->server.wal;
	cascade->server.source = NULL;
	CHECK(AWAIT(cascade->resource.memory.repair != REPAIR_IDLE));
	CHECK(STAYS(!copy_runs(cascade), 5000));
	leader->server.lags_until = 0;
}

static void
a_cascade_is_not_rebuilt_from_a_leader_with_less_wal(void)
{
	run(overtake_leader);
}

static void
damage_cascade_without_notices(void)
{
	struct node *cascade = second_node();
	unsigned nkept;

	if (cascade->server.role == ROLE_STANDBY)
		cascade++;
	nkept = cascade->server.nkept;
	cut_link();
	world_pass(5000);
	faults_damage(cascade);
	cascade->server.panic_ms = 0;
	CHECK(AWAIT(cascade->server.has_panicked));
	CHECK(STAYS(cascade->server.pid == 0, 5000));
	faults_heal();
	CHECK(!STAYS(!copy_runs(cascade), 10000));
	CHECK_EQ(cascade->server.nkept, nkept + 1);
}

static void
a_damaged_cascade_waits_until_the_primary_is_known(void)
{
	run(damage_cascade_without_notices);
}

/* Its stream then shows nothing about the other region's WAL. */
static bool
stays_cascade(struct node *leader, struct node *source)
{
	leader->server.role = ROLE_CASCADE_STANDBY;
	leader->server.source = source;
	leader->server.source_pid = source->server.pid;
	leader->resource.monitor_at = world.now + 1000;
	return server_answers(leader);
}

static void
let_leader_stream_from_standby(void)
{
	struct node *leader = second_node(), *cascade;

	world_pass(3000);
	if (leader->server.role != ROLE_STANDBY)
		leader = leader->server.source;
	cascade = world_first_in(second_region() & ~leader->bit);
	CHECK(STAYS(stays_cascade(leader, cast.standbys[0]), 1000));
	faults_damage(cascade);
	CHECK(STAYS(
	    stays_cascade(leader, cast.standbys[0]) && !copy_runs(cascade),
	    6000));
}

static void
no_node_is_rebuilt_from_a_leader_that_is_still_a_cascade(void)
{
	run(let_leader_stream_from_standby);
}

static void
boot(unsigned nodes)
{
	EACH_IN (node, nodes)
		node_boot_in(node, 0);
}

static struct region
state_of(unsigned nodes)
{
	return region_state_own(database_of(world_first_in(nodes)));
}

static struct node *
leader_of(unsigned region)
{
	return &world.nodes[state_of(region).leader - 1];
}

static bool
serves_in(unsigned nodes)
{
	EACH_IN (node, nodes & primaries())
		if (node->has_address &&
		    world.last_commit.term == node->server.term &&
		    world.now - world.last_commit.at <= 100)
			return true;
	return false;
}

/* True if these nodes stream and have WAL of the primary's term. */
static bool
stream_from(const struct node *primary, unsigned nodes)
{
	EACH_IN (node, nodes)
		if (node->server.source == NULL ||
		    node->server.term != primary->server.term)
			return false;
	return true;
}

static void
order(unsigned nodes, enum request_region action)
{
	CHECK(AWAIT(refusal(world_first_in(nodes), action)[0] == '\0'));
}

static void
take_over(unsigned region)
{
	order(region, REQUEST_REGION_TAKEOVER);
	world.taking_over = region;
	CHECK(AWAIT(world.taking_over == 0 && serves_in(region)));
	world_pass(2000);
}

/* These are the nodes of one region that are on. */
static void
follow(unsigned nodes)
{
	order(nodes, REQUEST_REGION_FOLLOW);
	CHECK(AWAIT(state_of(nodes).stance == REGION_FOLLOWS &&
		    stream_from(judge_primary(), nodes)));
}

static void
switch_to(unsigned nodes)
{
	order(judge_primary()->bit, REQUEST_REGION_SWITCH);
	CHECK(AWAIT(serves_in(nodes)));
	world_pass(2000);
}

static void
cut_link_during_switch(void)
{
	order(cast.primary->bit, REQUEST_REGION_SWITCH);
	CHECK(AWAIT(cast.primary->resource.score == SCORE_NEVER));
	world_watch_log("the switch is given up");
	cut_link();
	CHECK(STAYS((primaries() & second_region()) == 0, 15000));
	CHECK_GT(world_logged(), 0);
	CHECK(AWAIT(serves_in(cast.primary->cluster)));
	CHECK_EQ(primaries(), judge_primary()->bit);
}

static void
a_switch_to_a_region_that_lacks_commits_is_given_up(void)
{
	run_one_seed(cut_link_during_switch);
}

static bool
have_standbys_scores(void)
{
	return cast.standbys[0]->resource.score >= 0 &&
	       cast.standbys[1]->resource.score >= 0;
}

/* Its keeper then reads no notices, but the other keepers do. */
static void
mute_primary_during_switch(void)
{
	world_pass(3000);
	cast.primary->server.mute_until = world.now + 6000;
	world_pass(4500);
	world_watch_log("the switch is given up");
	order(cast.standbys[0]->bit, REQUEST_REGION_SWITCH);
	CHECK(AWAIT(world_first_logger() == cast.primary));
	world_pass(6000);
	CHECK(script_primary_lives() && have_standbys_scores());
}

static void
a_switch_that_one_keeper_gives_up_ends_on_all_nodes(void)
{
	run_one_seed(mute_primary_during_switch);
}

static void
end_stream_of_leader_during_switch(void)
{
	struct node *leader = leader_of(second_region());

	world_pass(3000);
	order(cast.primary->bit, REQUEST_REGION_SWITCH);
	leader->server.source = NULL;
	leader->server.connects_at = NEVER;
	world_pass(30000);
	CHECK(script_primary_lives() && have_standbys_scores());
	leader->server.connects_at = 0;
}

static void
a_switch_does_not_wait_for_long_for_a_leader_without_a_stream(void)
{
	run_one_seed(end_stream_of_leader_during_switch);
}

/* No group delivers meanwhile, so the others do not see the keeper leave. */
static void
restart_keeper_of_primary_during_switch(void)
{
	world_pass(3000);
	order(cast.primary->bit, REQUEST_REGION_SWITCH);
	world_pass(100);
	cast.standbys[0]->side = 1;
	world_pass(300);
	node_kill_keeper(cast.primary, 0);
	world_pass(1200);
	faults_heal();
	world_pass(30000);
	CHECK(script_primary_lives() && have_standbys_scores());
}

static void
a_switch_that_the_primary_has_forgotten_ends_soon(void)
{
	run_one_seed(restart_keeper_of_primary_during_switch);
}

static void
lose_monitor_of_leader(void)
{
	struct node *leader = leader_of(second_region());

	world_pass(5000);
	CHECK(AWAIT(leader->resource.action == ACTION_NONE));
	leader->resource.monitor_at = NEVER;
	world_watch_log("refreshing the resource");
	world_pass(LOST_MONITOR_LEAST_MS);
	CHECK(AWAIT(world_first_logger() == leader));
	world_watch_log("Pacemaker monitors the database again");
	leader->resource.monitor_at = world.now;
	CHECK(AWAIT(world_first_logger() == leader));
}

static void
a_leader_whose_monitor_pacemaker_has_lost_is_refreshed(void)
{
	run_one_seed(lose_monitor_of_leader);
}

static void
keep_leading_region_without_primary(void)
{
	struct node *watcher = second_node(), *standby = cast.standbys[0];

	CHECK(script_set_pause(standby, true));
	script_cut_power(cast.primary->bit);
	CHECK(STAYS(judge_finding(watcher, FINDING_REGION_NO_PRIMARY) == NULL,
	    REGION_AWAY_MS - 1000));
	CHECK(AWAIT(judge_finding(watcher, FINDING_REGION_NO_PRIMARY) != NULL));
	CHECK(script_set_pause(standby, false));
	CHECK(AWAIT(primaries() != 0 &&
		    judge_finding(watcher, FINDING_REGION_NO_PRIMARY) == NULL));
	boot(cast.primary->bit);
}

static void
the_region_that_follows_reports_that_the_other_has_no_primary(void)
{
	run_one_seed(keep_leading_region_without_primary);
}

static void
lose_leading_region(void)
{
	struct node *old = judge_primary();
	unsigned lost = old->cluster, heirs = world.members & ~lost;
	unsigned nkept = old->server.nkept;
	const struct finding *waits;
	struct commit arrived = world.last_commit;

	world_pass(1000);
	cut_link();
	world_pass(1000);
	script_cut_power(lost);
	take_over(heirs);
	CHECK(server_has(judge_primary(), arrived.run, arrived.end));
	boot(lost);
	CHECK(STAYS((primaries() & lost) == 0, 10000));
	waits = judge_finding(old, FINDING_NO_PRIMARY);
	CHECK(
	    waits != NULL && HAS_STR(waits->what.text, "may have taken over"));
	faults_heal();
	CHECK(AWAIT(state_of(lost).stance == REGION_HELD));
	follow(lost);
	CHECK_EQ(old->server.nkept, nkept + 1);
	CHECK(AWAIT(judge_is_whole()));
}

static void
lose_regions_in_turn(void)
{
	lose_leading_region();
	lose_leading_region();
}

static void
each_region_replaces_the_other_which_waits_and_keeps_a_copy(void)
{
	run_one_seed(lose_regions_in_turn);
}

static void
lose_region_and_data_of_leader(void)
{
	unsigned lost = cast.primary->cluster, heirs = second_region();
	struct node *leader = leader_of(heirs);
	struct commit arrived = world.last_commit;

	world_pass(1000);
	script_cut_power(lost);
	server_kill(leader);
	server_erase(leader);
	CHECK(AWAIT(leader_of(heirs) != leader));
	take_over(heirs);
	CHECK(server_has(judge_primary(), arrived.run, arrived.end));
	boot(lost);
	CHECK(AWAIT(state_of(lost).stance == REGION_HELD));
	follow(lost);
}

static void
a_region_whose_leader_is_half_built_takes_over_with_another_node(void)
{
	run_one_seed(lose_region_and_data_of_leader);
}

static void
erase(unsigned nodes)
{
	EACH_IN (node, nodes) {
		server_kill(node);
		server_erase(node);
	}
}

static void
boot_beside_empty_region(void)
{
	unsigned first = cast.primary->cluster;

	script_cut_power(first);
	erase(second_region());
	world_pass(5000);
	boot(first);
	CHECK(!STAYS(!serves_in(first), 25000));
}

static void
a_region_without_data_confirms_the_one_that_has_booted(void)
{
	run(boot_beside_empty_region);
}

static bool
has_heard_later_turn(unsigned nodes)
{
	EACH_IN (node, nodes)
		if (database_of(node)->region.other.region.turn >
		    state_of(nodes).turn)
			return true;
	return false;
}

static void
boot_beside_empty_region_that_took_over(void)
{
	unsigned first = cast.primary->cluster, second = second_region();
	struct server kept[SIM_NODES_MAX];

	script_cut_power(first);
	take_over(second);
	script_cut_power(second);
	EACH_IN (node, second)
		kept[node - world.nodes] = node->server;
	erase(second);
	boot(world.members);
	CHECK(STAYS(primaries() == 0, 30000));
	CHECK(has_heard_later_turn(first));

	script_cut_power(second);
	EACH_IN (node, second)
		node->server = kept[node - world.nodes];
	boot(second);
	world_pass(10000);
	take_over(second);
	CHECK(AWAIT(state_of(first).stance == REGION_HELD));
	follow(first);
}

static void
a_region_without_data_does_not_confirm_one_that_it_has_replaced(void)
{
	run_one_seed(boot_beside_empty_region_that_took_over);
}

static unsigned
with_data(unsigned nodes)
{
	EACH_IN (node, nodes)
		if (node->server.is_half_built)
			nodes &= ~node->bit;
	return nodes;
}

static struct node *
find_overwritten_leader(void)
{
	EACH_IN (node, second_region())
		if (copy_runs(node) && node->copy.has_written &&
		    node->copy.source == cast.primary)
			return node;
	return NULL;
}

/* No node can stream any more, and each leader loses power during its copy. */
static void
interrupt_rebuilds_of_leaders(void)
{
	unsigned second = second_region();

	EACH_IN (node, second) {
		struct wal *wal = &node->server.wal;

		node->server.source = NULL;
		node->server.connects_at = world.now + 1000;
		wal->runs[wal->nruns - 1].id = ++world.last_run;
	}
	for (int i = 0; i < 4; i++) {
		struct node *leader = NULL;

		CHECK(AWAIT((leader = find_overwritten_leader()) != NULL));
		if (leader == NULL)
			return;
		CHECK_NE(with_data(second), 0);
		script_cut_power(leader->bit);
		node_boot_in(leader, 7000);
	}
}

static void
interrupted_rebuilds_of_leaders_leave_one_node_with_data(void)
{
	run(interrupt_rebuilds_of_leaders);
}

static void
strand_leader_beside_stopped_databases(void)
{
	struct node *leader = leader_of(second_region());
	struct wal *wal = &leader->server.wal;

	EACH_IN (node, second_region() & ~leader->bit)
		node->resource.is_leaving = true;
	world_pass(3000);
	leader->server.source = NULL;
	wal->runs[wal->nruns - 1].id = ++world.last_run;
	CHECK(STAYS(!copy_runs(leader), 10000));
	CHECK_HAS(leader->resource.reason.text, "is known to have data");
	CHECK(faults_order_rebuild(leader));
	CHECK(AWAIT(leader->server.source != NULL));
	EACH_NODE (node)
		node->resource.is_leaving = false;
}

static void
the_last_known_data_of_a_region_is_overwritten_only_on_an_order(void)
{
	run_one_seed(strand_leader_beside_stopped_databases);
}

static void
take_over_twice(void)
{
	unsigned earlier = cast.primary->cluster, later = second_region();
	uint64_t turn;

	script_cut_power(world.members);
	boot(earlier);
	world_pass(5000);
	take_over(earlier);
	turn = state_of(earlier).turn;
	script_cut_power(earlier);
	boot(later);
	world_pass(5000);
	take_over(later);
	CHECK_GT(turn, state_of(later).turn);
	world.healthy = judge_primary();
	boot(earlier);
	CHECK(AWAIT((primaries() & earlier) != 0 ||
		    state_of(earlier).stance == REGION_HELD));
	CHECK_EQ(primaries(), world.healthy->bit);
	CHECK(AWAIT(database_of(world.healthy)->region.other.region.stance ==
		    REGION_HELD));
	CHECK_HAS(refusal(cast.primary, REQUEST_REGION_TAKEOVER),
	    "region follow here");
	CHECK_HAS(refusal(world.healthy, REQUEST_REGION_FOLLOW),
	    "only this region leads");
	EACH_IN (node, earlier)
		node->server.nkept = 0;
	follow(earlier);
	EACH_IN (node, earlier)
		CHECK_EQ(node->server.nkept, 1);
	CHECK(script_serves(world.healthy));
}

static void
after_two_takeovers_the_serving_region_stays_and_the_other_keeps_a_copy(void)
{
	run_one_seed(take_over_twice);
}

/* The keeper gets no reply from its database worker. */
static bool
stays_blind(struct node *node)
{
	struct letter *job = node->channels[FD_SQL].jobs.first;

	if (job != NULL)
		job->at = world.now + 1000;
	return !copy_runs(node);
}

static void
boot_old_primary_after_switch_back(void)
{
	struct node *old = cast.primary;
	unsigned others = old->cluster & ~old->bit;
	unsigned data_id = old->server.data_id;
	const struct finding *held;

	cut_link();
	world_pass(1000);
	script_cut_power(old->cluster);
	take_over(second_region());
	faults_heal();
	boot(others);
	CHECK(AWAIT(state_of(others).stance == REGION_HELD));
	follow(others);
	switch_to(others);

	old->server.no_space_until = NEVER;
	boot(old->bit);
	CHECK(STAYS(!copy_runs(old), 20000));
	held = judge_finding(old, FINDING_REBUILD_HELD);
	CHECK(held != NULL && HAS_STR(held->remedy, "gaussha rebuild") &&
	      HAS_STR(held->remedy, old->name));
	CHECK(STAYS(stays_blind(old), 20000));
	CHECK_EQ(old->server.data_id, data_id);
	old->server.no_space_until = 0;
	CHECK(AWAIT(judge_is_whole()));
	CHECK_EQ(old->server.nkept, 1);
}

static void
a_node_that_is_off_until_its_region_leads_again_keeps_a_copy(void)
{
	run_one_seed(boot_old_primary_after_switch_back);
}

/* Only the old primary and the other region have the commits. */
static void
force_promotion_and_switch(void)
{
	struct node *old = cast.primary, *heir = cast.standbys[0],
		    *erased = cast.standbys[1],
		    *leader = leader_of(second_region());
	unsigned nkept = leader->server.nkept;

	heir->server.lags_until = NEVER;
	world_pass(3000);
	script_cut_power(old->bit | erased->bit);
	server_erase(erased);
	boot(erased->bit);
	CHECK(AWAIT(script_have_view(heir->bit | erased->bit)));
	world_pass(10000);
	heir->server.lags_until = 0;
	CHECK(loss_force(heir));
	CHECK(AWAIT(script_serves(heir) && stream_from(heir, second_region())));
	CHECK_NE(world.given_up.run, 0);
	CHECK_EQ(leader->server.nkept, nkept + 1);
	switch_to(second_region());
	boot(old->bit);
	CHECK(AWAIT(judge_is_whole()));
	CHECK_EQ(old->server.nkept, 1);
}

static void
commits_that_a_forced_promotion_gave_up_are_kept_in_both_regions(void)
{
	run_one_seed(force_promotion_and_switch);
}

/* The judge follows one primary, so it disowns the other one. */
static void
separate_and_join(void)
{
	unsigned second = second_region();
	struct node *heir = leader_of(second),
		    *away = world_first_in(second & ~heir->bit);
	unsigned nkept = away->server.nkept;

	world.knows_regions = false;
	world_pass(10000);
	world.disowned = cast.primary->cluster;
	CHECK(loss_force(heir));
	CHECK(AWAIT(script_serves(heir)));
	world.knows_regions = true;
	world_pass(10000);
	script_cut_power(away->bit);
	CHECK(AWAIT(script_have_view(second & ~away->bit)));
	/* Positions alone no longer show that its WAL is foreign. */
	CHECK(
	    AWAIT(cast.primary->server.wal.end > away->server.wal.end + 10000));
	CHECK(script_primary_lives() && script_serves(heir));

	world.given_up = world.last_commit;
	world.last_commit = (struct commit){ 0 };
	world.disowned = second;
	order(heir->bit, REQUEST_REGION_FOLLOW);
	CHECK(AWAIT(!server_is_primary(heir)));
	world.disowned = 0;
	CHECK(AWAIT(state_of(heir->bit).stance == REGION_FOLLOWS &&
		    stream_from(cast.primary, second & ~away->bit)));
	switch_to(second);
	boot(away->bit);
	CHECK(AWAIT(judge_is_whole()));
	CHECK_EQ(away->server.nkept, nkept + 1);
}

static void
a_node_that_is_off_while_separated_clusters_are_joined_keeps_a_copy(void)
{
	run_one_seed(separate_and_join);
}

/* The hang begins at each second of the worker's round. */
static void
mute_primary(void)
{
	for (int i = 0; i < 5; i++) {
		cast.primary->server.mute_until = world.now + 2000;
		CHECK(STAYS(
		    judge_finding(cast.primary, FINDING_REGION_SILENT) == NULL,
		    11000));
	}
}

static void
a_short_hang_of_the_own_server_is_not_blamed_on_the_other_region(void)
{
	run_one_seed(mute_primary);
}

/* A restarted cascade may stream from a standby of the other region. */
static void
let_cascade_pass_idle_leader(void)
{
	struct node *source = cast.standbys[0];
	struct node *leader = leader_of(second_region());
	struct node *cascade = world_first_in(second_region() & ~leader->bit);

	leader->server.lags_until = NEVER;
	world_pass(3000);
	world.unscheduled = cast.primary->cluster;
	server_kill(cast.primary);
	leader->server.lags_until = 0;
	world_pass(REPORTED_MS);
	cascade->server.wal = source->server.wal;
	cascade->server.source = source;
	cascade->server.source_pid = source->server.pid;
	cascade->server.following = FOLLOWING_ANYBODY;
	CHECK(STAYS(cascade->server.problem == DETAIL_UNKNOWN, 20000));
	CHECK(leader_of(second_region()) == cascade);
	world.unscheduled = 0;
}

static void
a_cascade_with_wal_that_its_leader_cannot_get_becomes_the_leader(void)
{
	run(let_cascade_pass_idle_leader);
}

static void
set_lag(unsigned nodes, int64_t until)
{
	EACH_IN (node, nodes)
		node->server.lags_until = until;
}

/* The nodes in `ahead` have the WAL of the offer, and the leader is lost. */
static struct node *
lose_leader_after_offer(unsigned ahead)
{
	struct node *leader = leader_of(second_region());

	world_pass(3000);
	set_lag(second_region() & ~ahead, NEVER);
	world.unscheduled = second_region();
	order(cast.primary->bit, REQUEST_REGION_SWITCH);
	CHECK(AWAIT(state_of(cast.primary->bit).offer_lsn.bytes != 0));
	script_cut_power(leader->bit);
	/* Otherwise a restarted cascade may happen to get the WAL there. */
	EACH_IN (node, cast.primary->cluster)
		node->closes_port = true;
	world.unscheduled = 0;
	set_lag(second_region(), 0);
	return leader;
}

static void
boot_leader_after_offer(void)
{
	struct node *old =
	    lose_leader_after_offer(leader_of(second_region())->bit);

	CHECK(STAYS(primaries() == 0, 35000));
	boot(old->bit);
	CHECK(AWAIT(serves_in(second_region())));
}

static void
a_leader_that_returns_as_a_cascade_completes_the_switch(void)
{
	run(boot_leader_after_offer);
}

static void
leave_offer_to_excluded_node(void)
{
	struct node *leader = leader_of(second_region());
	struct node *excluded = world_first_in(second_region() & ~leader->bit);

	excluded->preferences = PREFERENCE_NEVER_PROMOTED;
	lose_leader_after_offer(leader->bit | excluded->bit);
	CHECK(!STAYS(!serves_in(second_region()), 2 * SOON_MS));
	CHECK(!server_is_primary(excluded));
	excluded->preferences = 0;
	boot(leader->bit);
}

static void
a_node_that_is_never_promoted_passes_the_wal_of_an_offer_on(void)
{
	run(leave_offer_to_excluded_node);
}

static void
boot_leader_after_loss_of_region(void)
{
	unsigned lost = cast.primary->cluster, heirs = second_region();
	struct node *old = leader_of(heirs);
	struct commit arrived;

	set_lag(heirs & ~old->bit, NEVER);
	world_pass(3000);
	arrived = world.last_commit;
	world_pass(1000);
	script_cut_power(lost | old->bit);
	set_lag(heirs, 0);
	world_pass(20000);
	boot(old->bit);
	world_pass(30000);
	take_over(heirs);
	CHECK(server_has(judge_primary(), arrived.run, arrived.end));
	boot(lost);
	CHECK(AWAIT(state_of(lost).stance == REGION_HELD));
	follow(lost);
}

static void
a_takeover_has_the_wal_of_a_leader_that_has_returned_as_a_cascade(void)
{
	run(boot_leader_after_loss_of_region);
}

/* The keeper has made it an ordinary standby before it saw the demand. */
static void
demand_rebuild_of_new_leader(void)
{
	struct node *old =
	    lose_leader_after_offer(leader_of(second_region())->bit);

	world_pass(35000);
	boot(old->bit);
	CHECK(AWAIT(server_answers(old) && old->server.role == ROLE_STANDBY));
	old->server.problem = DETAIL_WAL_SEGMENT_REMOVED;
	CHECK(!STAYS(!serves_in(second_region()), 2 * SOON_MS));
}

static void
a_demand_for_a_rebuild_that_outlasts_the_role_does_not_stop_a_switch(void)
{
	run(demand_rebuild_of_new_leader);
}

/* The primary would take its acknowledgements for those of the standby. */
static void
give_leader_name_of_standby(void)
{
	struct node *namesake = leader_of(second_region());
	char name[sizeof(namesake->application_name)];

	strcpy(name, namesake->application_name);
	strcpy(namesake->application_name, cast.standbys[0]->application_name);
	node_restart_keeper(namesake, 0);
	CHECK(AWAIT(namesake->server.source != NULL &&
		    namesake->server.source != cast.primary));
	CHECK(STAYS(namesake->server.source != cast.primary, 10000));
	CHECK_HAS(
	    refusal(cast.primary, REQUEST_REGION_SWITCH), "application_name");
	strcpy(namesake->application_name, name);
	node_restart_keeper(namesake, 0);
}

static void
a_node_with_a_name_of_the_other_region_does_not_stream_from_there(void)
{
	run(give_leader_name_of_standby);
}

CHECK_CASES(a_node_with_a_name_of_the_other_region_does_not_stream_from_there,
    a_leader_that_returns_as_a_cascade_completes_the_switch,
    a_node_that_is_never_promoted_passes_the_wal_of_an_offer_on,
    a_takeover_has_the_wal_of_a_leader_that_has_returned_as_a_cascade,
    a_demand_for_a_rebuild_that_outlasts_the_role_does_not_stop_a_switch,
    regions_that_were_attached_without_a_key_continue_with_a_fault,
    a_new_region_is_neither_trusted_nor_believed_without_the_key,
    a_cascade_with_wal_that_its_leader_cannot_get_becomes_the_leader,
    a_short_hang_of_the_own_server_is_not_blamed_on_the_other_region,
    the_region_that_follows_reports_that_the_other_has_no_primary,
    a_switch_to_a_region_that_lacks_commits_is_given_up,
    a_switch_that_one_keeper_gives_up_ends_on_all_nodes,
    a_switch_does_not_wait_for_long_for_a_leader_without_a_stream,
    a_switch_that_the_primary_has_forgotten_ends_soon,
    a_leader_whose_monitor_pacemaker_has_lost_is_refreshed,
    each_region_replaces_the_other_which_waits_and_keeps_a_copy,
    a_region_whose_leader_is_half_built_takes_over_with_another_node,
    a_region_without_data_confirms_the_one_that_has_booted,
    a_region_without_data_does_not_confirm_one_that_it_has_replaced,
    interrupted_rebuilds_of_leaders_leave_one_node_with_data,
    the_last_known_data_of_a_region_is_overwritten_only_on_an_order,
    after_two_takeovers_the_serving_region_stays_and_the_other_keeps_a_copy,
    a_node_that_is_off_until_its_region_leads_again_keeps_a_copy,
    commits_that_a_forced_promotion_gave_up_are_kept_in_both_regions,
    a_node_that_is_off_while_separated_clusters_are_joined_keeps_a_copy,
    no_node_is_rebuilt_from_a_leader_that_is_still_a_cascade,
    a_damaged_cascade_waits_until_the_primary_is_known,
    a_cascade_is_not_rebuilt_from_a_leader_with_less_wal,
    a_switch_to_a_paused_region_is_refused,
    after_a_power_cut_of_both_the_same_region_leads,
    a_region_that_was_declared_lost_stops_when_it_reaches_the_other)
