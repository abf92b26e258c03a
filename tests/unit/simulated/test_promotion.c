/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Promotions that are interrupted, or that bypass the keepers. */
#include "tests/unit/simulated/script.h"

static void
crash_at(const char *step)
{
	const struct node *candidate;

	printf("%s\n", step);
	fflush(stdout);
	world_crash_at_log(step);
	server_kill(judge_primary());
	CHECK(AWAIT(world_first_logger() != NULL));
	candidate = world_first_logger();
	CHECK(candidate != NULL && AWAIT(!candidate->keeper_runs));
	CHECK(AWAIT(judge_is_whole()));
	CHECK_EQ(script_rebooted(), 0);
}

static void
crash_at_each_step(void)
{
	crash_at("to waiting for refusals");
	crash_at("to recording the grant");
	crash_at("to taking the lease");
	crash_at("to promoting the database");
	crash_at("to verifying the grant");
	crash_at("to setting the names");
	crash_at("to waiting until the names");
	crash_at("to waiting for the barrier");
	crash_at("to recording the new rule");
}

static void
a_crash_at_any_step_loses_no_commit_and_resets_no_node(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, crash_at_each_step);
}

/* Pacemaker accepts the role, as it does for an unmanaged resource. */
static void
promote_by_hand(void)
{
	struct node *usurper = cast.standbys[0];

	node_power_off(cast.primary, 30000);
	usurper->server.source = NULL;
	usurper->server.role = ROLE_PRIMARY;
	usurper->resource.is_promoted = true;
	CHECK(AWAIT(!server_is_primary(usurper)));
	CHECK(AWAIT(script_standby_serves()));
}

static void
a_standby_that_was_promoted_by_hand_is_demoted(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, promote_by_hand);
}

/* Pacemaker promotes no server, and only runs its monitors. */
static void
promote_by_hand_in_vain(void)
{
	struct node *usurper = cast.standbys[0];
	const struct answer *answer = &usurper->resource.answer;

	world.unscheduled = ~0U;
	node_power_off(cast.primary, 50000);
	usurper->server.source = NULL;
	usurper->server.role = ROLE_PRIMARY;
	CHECK(AWAIT(answer->around.awaits_promotion));
	CHECK(STAYS(answer->around.awaits_promotion, 20000));
	CHECK(AWAIT(!answer->around.awaits_promotion));
	CHECK(server_is_primary(usurper));
	world.unscheduled = 0;
	CHECK(AWAIT(script_standby_serves()));
}

static void
monitors_hide_a_promotion_by_hand_only_for_a_while(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, promote_by_hand_in_vain);
}

/* The times within a gs_ctl switchover. */
static struct by_hand {
	int64_t promotion_ms; /* of the chosen server */
	int64_t pacemaker_ms; /* until Pacemaker acts */
	/* When Pacemaker restarts the old primary. */
	int64_t recovery_ms, search_ms;
	bool is_monitored; /* the chosen server, before Pacemaker acts */
	/* No monitor finds the old primary before it is demoted. */
	bool is_not_restarted;
	int64_t refusal_ms; /* of the old primary, to follow any other */
} by_hand;

/*
 * Both servers change their roles within their processes. The chosen standby is
 * not the successor. Pacemaker restarts the old primary after its monitor, and
 * promotes the new one.
 */
static void
switch_over_by_hand(void)
{
	struct node *old = cast.primary, *chosen = cast.standbys[1];
	const pid_t pid = chosen->server.pid;

	CHECK(STAYS(script_serves(old), REPORTED_MS));
	old->server.is_idle = true;
	CHECK(AWAIT(chosen->server.wal.end == old->server.wal.end));
	old->server.role = ROLE_STANDBY;
	old->server.is_idle = false;
	old->server.recovery_ms = by_hand.recovery_ms;
	old->slow_refusal_ms = by_hand.refusal_ms;
	old->resource.monitor_at = by_hand.is_not_restarted ? NEVER : world.now;
	chosen->resource.monitor_at = NEVER;
	chosen->server.promoted_at = NEVER;
	world.unscheduled = by_hand.pacemaker_ms > 0 ? ~0U : 0;
	if (STAYS(chosen->server.promoted_at == NEVER, by_hand.promotion_ms)) {
		chosen->server.promoted_at = 0;
		chosen->server.source = NULL;
		chosen->server.role = ROLE_PRIMARY;
	}
	if (by_hand.is_monitored)
		chosen->resource.monitor_at = world.now + REPORTED_MS;
	world_pass(by_hand.pacemaker_ms);
	world.unscheduled = 0;
	CHECK(by_hand.is_not_restarted || AWAIT(old->server.pid != cast.pid));
	old->finds_server_at = world.now + by_hand.search_ms;
	CHECK(AWAIT(script_standby_serves() || chosen->server.pid != pid));
	CHECK(script_serves(chosen));
	CHECK_EQ(chosen->server.pid, pid);
}

static void
run_by_hand(struct by_hand times)
{
	struct sim_config config = world_usual_config();

	by_hand = times;
	script_run(&config, switch_over_by_hand);
}

static void
a_switchover_by_hand_survives_a_slow_promotion(void)
{
	for (int64_t ms = 100; ms < 10000; ms *= 2)
		run_by_hand((struct by_hand){ .promotion_ms = ms });
}

static void
a_switchover_by_hand_survives_a_slow_pacemaker(void)
{
	run_by_hand((struct by_hand){ .pacemaker_ms = 8000 });
}

static void
a_switchover_by_hand_survives_a_monitor_of_the_new_primary(void)
{
	for (int64_t ms = 0; ms <= 12000; ms += 3000)
		run_by_hand((struct by_hand){ .pacemaker_ms = ms,
		    .recovery_ms = 4000,
		    .is_monitored = true });
}

static void
a_switchover_by_hand_waits_for_the_old_primary_to_start(void)
{
	run_by_hand((struct by_hand){ .recovery_ms = 4000 });
}

static void
a_switchover_by_hand_waits_for_a_slow_refusal_of_the_old_primary(void)
{
	for (int64_t ms = 500; ms <= 2500; ms += 1000)
		run_by_hand((struct by_hand){
		    .is_not_restarted = true, .refusal_ms = ms });
}

static void
a_switchover_by_hand_waits_for_a_keeper_to_find_its_server(void)
{
	for (int64_t ms = 200; ms <= 3000; ms += 400)
		run_by_hand((struct by_hand){ .search_ms = ms });
}

static bool
standbys_await(uint32_t node)
{
	return cast.standbys[0]->links.watch.order.awaited == node &&
	       cast.standbys[1]->links.watch.order.awaited == node;
}

static void
lose_only_candidate(void)
{
	EACH_IN (standby, ~cast.primary->bit)
		standby->server.lags_until = world.now + 1000;
	world_pass(100);
	node_power_off(cast.primary, 20000);
	CHECK(AWAIT(standbys_await(cast.primary->id)));
	CHECK(STAYS(standbys_await(cast.primary->id) || judge_primary() != NULL,
	    SOON_MS));
	CHECK(script_serves(cast.primary) && standbys_await(0));
}

static void
a_primary_that_acknowledged_alone_is_awaited_until_it_is_promoted(void)
{
	struct sim_config config = world_usual_config();

	config.sync_standbys = config.sync_least = 0;
	script_run(&config, lose_only_candidate);
}

static void
lose_replaceable_primary(void)
{
	node_power_off(cast.primary, 20000);
	CHECK(STAYS(standbys_await(0), SOON_MS));
	CHECK(script_standby_serves());
}

static void
boot_standbys_first(void)
{
	node_power_off(cast.primary, 40000);
	node_power_off(cast.standbys[0], 5000);
	node_power_off(cast.standbys[1], 5000);
	CHECK(STAYS(standbys_await(0), SOON_MS));
	CHECK(script_standby_serves());
}

static void
a_primary_that_a_standby_can_replace_is_never_awaited(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, lose_replaceable_primary);
	script_run(&config, boot_standbys_first);
}

static void
set_names_slowly(void)
{
	struct node *successor;
	struct letter *job;
	int score;

	cast.standbys[1]->server.lags_until = world.now + SOON_MS;
	CHECK(AWAIT(cast.standbys[0]->resource.score == SCORE_READY &&
		    cast.standbys[1]->resource.score < SCORE_NEXT));
	cast.standbys[1]->server.lags_until = world.now + 100;
	world_watch_log("to setting the names");
	server_kill(cast.primary);
	CHECK(AWAIT(world_first_logger() != NULL));
	successor = world_first_logger();
	job = successor == NULL ? NULL : successor->channels[FD_SQL].jobs.first;
	CHECK(job != NULL);
	if (job == NULL)
		return;
	job->at = world.now + 1000;
	score = successor->resource.score;
	CHECK(AWAIT(successor->has_address));
	CHECK_EQ(successor->resource.score, score);
	CHECK(AWAIT(successor->resource.score > score));
}

/* A new score would restart Pacemaker's transition before the address. */
static void
a_slow_promotion_keeps_its_score_until_the_address_is_up(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, set_names_slowly);
}

static struct node *
force_lagging_standby(void)
{
	struct node *heir = cast.standbys[0];

	world_pass(2000);
	heir->server.lags_until = world.now + 8000;
	world_pass(2000);
	CHECK(loss_force(heir));
	return heir;
}

static void
lose_power_during_forced_promotion(void)
{
	const struct node *heir = force_lagging_standby();

	CHECK(AWAIT(server_is_primary(heir)));
	CHECK_NE(world.given_up.run, 0);
	EACH_NODE (node)
		node_power_off(node, 3000);
}

static void
an_interrupted_forced_promotion_leaves_copies_of_the_lost_commits(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, lose_power_during_forced_promotion);
}

static void
complete_forced_promotion(void)
{
	const struct history *history =
	    &cast.standbys[1]->keeper.databases.all[0].history;
	const struct node *heir = force_lagging_standby();
	unsigned at_grant_ms;

	CHECK(AWAIT(history->n == 2) && !server_is_primary(heir));
	at_grant_ms = history->entries[1].duration_ms;
	CHECK(AWAIT(script_serves(heir)));
	CHECK_EQ(history->n, 2);
	CHECK_GT(history->entries[1].duration_ms, at_grant_ms);
}

static void
a_forced_promotion_has_one_entry_with_its_whole_duration(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, complete_forced_promotion);
}

/* Only the old primary has all commits, and it needs the other's consent. */
static void
crash_with_unused_grant(void)
{
	world_crash_at_log("to taking the lease");
	(void)force_lagging_standby();
	CHECK(AWAIT(world_first_logger() != NULL));
	CHECK(AWAIT(script_serves(cast.primary)));
	world.healthy = cast.primary;
	world_pass(SWITCHOVER_FORCED_MS);
}

static void
a_restarted_keeper_gives_up_an_unused_grant(void)
{
	struct sim_config config = world_pair_config();

	config.sync_standbys = config.sync_least = 0;
	script_run(&config, crash_with_unused_grant);
}

static void
force_during_promotion(void)
{
	const struct history *history =
	    &cast.standbys[0]->keeper.databases.all[0].history;

	world_watch_log("to waiting for refusals");
	server_kill(cast.primary);
	CHECK(AWAIT(world_first_logger() != NULL) &&
	      loss_force(world_first_logger()));
	CHECK(AWAIT(history->n == 2));
	CHECK(history_may_have_lost(&history->entries[1]));
}

/* Before a restart in place no standby refuses early, so the grant takes time.
 */
static void
a_promotion_that_is_forced_after_its_start_is_recorded_as_forced(void)
{
	struct sim_config config = world_usual_config();

	config.revive_s = 30;
	script_run(&config, force_during_promotion);
}

static void
miss_reload(void)
{
	const struct history *history =
	    &cast.primary->keeper.databases.all[0].history;
	int64_t missed_at = world.now;

	cast.primary->server.stale = ~cast.primary->bit;
	CHECK(AWAIT(!script_serves(cast.primary)));
	CHECK(AWAIT(script_serves(cast.primary)));
	CHECK(world.now - missed_at < 3000);
	CHECK_EQ(history->n, 1);
}

static void
walsenders_that_missed_a_reload_get_another_one(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, miss_reload);
	config = world_pair_config();
	script_run(&config, miss_reload);
}

/* The keeper that starts has never received the lost standby's name. */
static void
lose_standby_and_keeper_during_change(void)
{
	const struct syncrep *syncrep =
	    &cast.primary->keeper.databases.all[0].syncrep;
	struct node *lost = cast.standbys[0];

	node_power_off(lost, 8000);
	CHECK(AWAIT(lost->is_on));
	CHECK(AWAIT(syncrep->step == RULE_CHANGE_NAMING));
	node_power_off(lost, NEVER);
	node_kill_keeper(cast.primary, 0);
	CHECK(AWAIT(script_have_view(world.members & ~lost->bit) &&
		    script_record(cast.primary)->nrules == 1));
	CHECK(AWAIT(script_serves(cast.primary)));
	CHECK(script_primary_lives());
	node_boot_in(lost, 0);
}

static void
a_standby_whose_name_is_unknown_leaves_the_rule(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, lose_standby_and_keeper_during_change);
}

static void
lose_end_of_demote(void)
{
	struct request request = { .kind = REQUEST_STAND_DOWN };
	struct node *standby = cast.standbys[0];
	struct answer answer;

	CHECK(faults_command(standby, &request, &answer));
	CHECK(AWAIT(standby->resource.score == SCORE_NEVER));
	CHECK(AWAIT(standby->resource.score > SCORE_NEXT));
}

static void
a_standby_whose_announced_stop_never_comes_gets_its_score_again(void)
{
	struct sim_config config = world_pair_config();

	script_run(&config, lose_end_of_demote);
}

static void
promote_both_lines_in_turn(void)
{
	struct node *old = cast.primary, *heir = cast.standbys[0];

	heir->server.lags_until = world.now + 2000;
	world_pass(1000);
	cast.standbys[1]->server.lags_until = NEVER;
	cast.standbys[1]->server.no_space_until = NEVER;
	world.unscheduled = world.members;
	node_power_off(old, NEVER);
	CHECK(AWAIT(
	    script_have_view(world.members & ~old->bit) && loss_force(heir)));
	world_pass(500);
	world.unscheduled = 0;
	CHECK(AWAIT(server_is_primary(heir)));
	world_pass(1000);
	node_power_off(heir, NEVER);
	node_boot_in(old, 0);
	CHECK(AWAIT(server_is_primary(old)));
	world_pass(2000);
	node_power_off(old, NEVER);
	node_boot_in(heir, 0);
	CHECK(AWAIT(server_is_primary(heir)));
	cast.standbys[1]->server.lags_until = 0;
	cast.standbys[1]->server.no_space_until = 0;
	node_boot_in(old, 0);
	CHECK(AWAIT(old->server.source == heir));
	CHECK_EQ(old->server.nkept, 1);
}

static void
commits_that_are_given_up_twice_are_kept(void)
{
	struct sim_config config = world_usual_config();

	config.has_fencing = false;
	script_run(&config, promote_both_lines_in_turn);
}

/*
 * While the primary's commits wait, a standby is promoted beside it, writes WAL
 * and fails. The primary gets the next term, and the other standby, which is
 * returned, receives the WAL before that term and no more.
 */
static struct node *
overtake_running_primary(void)
{
	struct request ask = { .kind = REQUEST_GRANT_ASK,
		.grant.deadline_ms = SOON_MS };
	const struct server *primary = &cast.primary->server;
	struct node *rival = cast.standbys[0], *standby = cast.standbys[1];
	const struct promotion_run *run =
	    &rival->keeper.databases.all[0].promotion_run;
	uint64_t term = primary->term;
	struct answer answer;

	world.unscheduled = world.members;
	standby->server.lags_until = NEVER;
	CHECK(AWAIT(rival->server.wal.end > standby->server.wal.end));
	rival->server.lags_until = NEVER;
	(void)faults_command(rival, &ask, &answer);
	CHECK_EQ(answer.kind, ANSWER_WAITING);
	CHECK(AWAIT(run->step == PROMOTION_PROMOTING));
	server_promote(rival, run->term);
	CHECK(AWAIT(server_is_primary(rival)));
	server_kill(rival);
	CHECK(
	    AWAIT(primary->term == term + 2 && standby->server.source != NULL));
	standby->server.wal.end =
	    primary->wal.runs[primary->wal.nruns - 1].start;
	rival->server.lags_until = 0;
	world_pass(REPORTED_MS);
	return standby;
}

static void
lose_overtaken_primary(void)
{
	struct node *standby = overtake_running_primary();

	node_power_off(cast.primary, NEVER);
	standby->server.lags_until = 0;
	world.unscheduled = 0;
	CHECK(AWAIT(script_standby_serves()));
	node_boot_in(cast.primary, 0);
}

static void
restart_keeper_of_overtaken_primary(void)
{
	struct node *standby = overtake_running_primary();
	uint64_t acknowledged = cast.primary->server.acknowledged;

	node_kill_keeper(cast.primary, 0);
	CHECK(STAYS(cast.primary->server.acknowledged == acknowledged, 10000));
	CHECK_LT(acknowledged, standby->server.wal.end);
	standby->server.lags_until = 0;
	CHECK(AWAIT(script_serves(cast.primary)));
	CHECK(script_primary_lives());
	world.unscheduled = 0;
}

static void
old_commits_wait_until_a_standby_has_the_new_term(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, lose_overtaken_primary);
	script_run(&config, restart_keeper_of_overtaken_primary);
}

CHECK_CASES(old_commits_wait_until_a_standby_has_the_new_term,
    commits_that_are_given_up_twice_are_kept,
    a_standby_whose_announced_stop_never_comes_gets_its_score_again,
    a_standby_whose_name_is_unknown_leaves_the_rule,
    walsenders_that_missed_a_reload_get_another_one,
    a_promotion_that_is_forced_after_its_start_is_recorded_as_forced,
    an_interrupted_forced_promotion_leaves_copies_of_the_lost_commits,
    a_forced_promotion_has_one_entry_with_its_whole_duration,
    a_restarted_keeper_gives_up_an_unused_grant,
    a_slow_promotion_keeps_its_score_until_the_address_is_up,
    a_standby_that_was_promoted_by_hand_is_demoted,
    monitors_hide_a_promotion_by_hand_only_for_a_while,
    a_switchover_by_hand_survives_a_slow_promotion,
    a_switchover_by_hand_survives_a_slow_pacemaker,
    a_switchover_by_hand_survives_a_monitor_of_the_new_primary,
    a_switchover_by_hand_waits_for_the_old_primary_to_start,
    a_switchover_by_hand_waits_for_a_slow_refusal_of_the_old_primary,
    a_switchover_by_hand_waits_for_a_keeper_to_find_its_server,
    a_crash_at_any_step_loses_no_commit_and_resets_no_node,
    a_primary_that_acknowledged_alone_is_awaited_until_it_is_promoted,
    a_primary_that_a_standby_can_replace_is_never_awaited)
