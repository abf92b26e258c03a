/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Standbys that have the WAL on their disks, but replay it late. */
#include <stdlib.h>

#include "keeper/features/pacemaker/decide_score.h"
#include "tests/unit/simulated/script.h"

/* After this time at an eighth of the primary's speed, the backlog takes longer
 * than a promote action may. */
#define FALL_BEHIND_MS 10000
#define SLOW_STEP      8
/* A failover without replay, most of which is the fencing. */
#define USUAL_MS 6700

static void
slow_down(struct node *node)
{
	node->server.replay_step = SLOW_STEP;
	node->server.slow_until = NEVER;
}

static bool
is_in_rule(const struct node *node)
{
	const struct record *record = script_record(node);

	return record != NULL && rule_names(record_last_rule(record), node->id);
}

/* Returns what follows the text in the node's status, or NULL. */
static const char *
status_after(struct node *node, const char *text)
{
	struct request request = { .kind = REQUEST_STATUS };
	struct answer answer;
	const char *at;

	CHECK(node_request(node, &request, &answer));
	at = strstr(node_reply(), text);
	return at == NULL ? NULL : at + strlen(text);
}

static bool
any_node_serves(void)
{
	return judge_primary() != NULL && script_serves(judge_primary());
}

static int64_t
announced_ms(struct node *node)
{
	const char *text = status_after(node, "\"takeover_ms\":");

	return text == NULL ? 0 : atoll(text);
}

/* Cuts the primary's power. The announced time must be right, and no promotion
 * may fail. Returns the time until another node had the address. */
static int64_t
lose_primary(void)
{
	int64_t announced = announced_ms(cast.primary);
	int64_t begun = world.now, address_ms = 0;
	bool has_failed = false;

	node_power_off(cast.primary, 3 * announced);
	while (world.now - begun < 2 * announced && world.violation == NULL &&
	       !any_node_serves()) {
		world_pass(STEP_MS);
		EACH_IN (node, ~cast.primary->bit) {
			has_failed |= node->resource.must_demote;
			if (node->has_address && address_ms == 0)
				address_ms = world.now - begun;
		}
	}
	printf("announced %lld ms, address after %lld, commits after %lld\n",
	    (long long)announced, (long long)address_ms,
	    (long long)(world.now - begun));
	CHECK(world.now - begun > announced / 2);
	CHECK(world.now - begun < announced * 2);
	CHECK(!has_failed);
	cast.primary->boots_at = world.now;
	node_wake(cast.primary, world.now);
	return address_ms;
}

/* Only the other nodes receive the primary's last WAL. */
static void
withhold_wal(struct node *node)
{
	node->server.lags_until = world.now + 1000;
	world_pass(10 * STEP_MS);
}

static void
leave_and_return(void)
{
	struct node *slow = cast.standbys[0];
	struct request request = { .kind = REQUEST_SWITCHOVER };

	slow_down(slow);
	world_pass(FALL_BEHIND_MS);
	CHECK(!is_in_rule(slow) && is_in_rule(cast.standbys[1]));
	CHECK_EQ(slow->resource.score, SCORE_REPLAYING);
	request.switchover.node = slow->name;
	CHECK(strstr(script_refusal(slow, request), "too much WAL") != NULL);
	node_power_off(cast.standbys[1], 15000);
	CHECK(AWAIT(is_in_rule(slow) && script_serves(cast.primary)));
	CHECK(AWAIT(is_in_rule(cast.standbys[1]) && !is_in_rule(slow)));
	slow->server.slow_until = 0;
	CHECK(AWAIT(is_in_rule(slow) && slow->resource.score > SCORE_NEXT));
}

static void
a_late_standby_is_synchronous_only_if_commits_need_it(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, leave_and_return);
}

static void
one_is_slow(void)
{
	bool is_needed = world.config.nnodes == 3;

	slow_down(cast.standbys[0]);
	world_pass(FALL_BEHIND_MS);
	CHECK_EQ(status_after(cast.primary, "commits would wait until") != NULL,
	    is_needed);
	withhold_wal(cast.standbys[0]);
	CHECK_LT(lose_primary(), USUAL_MS + 1000);
	CHECK(judge_primary() != cast.standbys[0]);
	CHECK(is_needed || cast.standbys[0]->server.backlog > 0);
}

static void
a_late_standby_does_not_delay_the_promotion_of_another(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, one_is_slow);
}

static void
commits_do_not_wait_for_it_if_another_standby_is_left(void)
{
	struct sim_config config = world_usual_config();

	config.nnodes = 4;
	script_run(&config, one_is_slow);
}

static void
kill_server(void)
{
	slow_down(cast.standbys[0]);
	world_pass(FALL_BEHIND_MS);
	withhold_wal(cast.standbys[0]);
	server_kill(cast.primary);
	CHECK(AWAIT(script_serves(cast.standbys[1])));
	CHECK(cast.standbys[0]->server.backlog > 0);
}

static void
a_restarted_old_primary_acknowledges_in_its_place(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, kill_server);
}

static void
both_are_slow(void)
{
	slow_down(cast.standbys[0]);
	slow_down(cast.standbys[1]);
	world_pass(FALL_BEHIND_MS);
	CHECK(is_in_rule(cast.standbys[0]) && is_in_rule(cast.standbys[1]));
	CHECK(status_after(cast.primary, "would first replay") != NULL);
	CHECK(lose_primary() > (int64_t)world.config.promote_s * 1000);
}

static void
a_replay_may_take_longer_than_the_promote_action(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, both_are_slow);
}

static struct node *
make_late_with_last_wal(void)
{
	struct node *slow = cast.standbys[0], *ready = cast.standbys[1];

	slow_down(slow);
	world_pass(FALL_BEHIND_MS);
	withhold_wal(ready);
	CHECK(
	    !is_in_rule(slow) && slow->server.wal.end > ready->server.wal.end);
	return slow;
}

static void
lose_power_after_last_wal(void)
{
	const struct node *slow = make_late_with_last_wal();
	pid_t pid = cast.standbys[1]->server.pid;

	(void)lose_primary();
	CHECK(script_serves(slow));
	CHECK_EQ(cast.standbys[1]->server.pid, pid);
}

static void
a_late_standby_with_the_last_wal_is_promoted_and_not_rebuilt(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, lose_power_after_last_wal);
}

static void
crash_after_last_wal(void)
{
	const struct node *slow = make_late_with_last_wal();

	server_kill(cast.primary);
	CHECK(AWAIT(any_node_serves()));
	CHECK(judge_primary() == cast.primary && slow->server.backlog > 0);
}

static void
after_a_crash_the_old_primary_takes_its_place(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, crash_after_last_wal);
}

static void
stop_replay_after_last_wal(void)
{
	struct node *slow = make_late_with_last_wal();

	node_power_off(cast.primary, SOON_MS);
	world_pass(USUAL_MS);
	CHECK(status_after(slow, "it would first replay") != NULL);
	slow->server.replay_step = 0;
	CHECK(AWAIT(cast.standbys[1]->has_address));
	slow->server.slow_until = 0;
}

static void
a_replay_that_stops_does_not_hold_back_the_ready_standby(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, stop_replay_after_last_wal);
}

/* One statement writes WAL that the first standby replays for a minute. */
static struct node *
fall_behind_at_once(void)
{
	struct node *slow = cast.standbys[0];

	slow_down(slow);
	cast.primary->server.wal.end += (uint64_t)SLOW_STEP * SOON_MS / STEP_MS;
	world_pass(10 * STEP_MS);
	CHECK(is_in_rule(slow));
	return slow;
}

static void
crash_at_once(void)
{
	int64_t begun = world.now;

	(void)fall_behind_at_once();
	server_kill(cast.primary);
	CHECK(AWAIT(any_node_serves()));
	CHECK_LT(world.now - begun, 15000);
}

static void
a_crash_before_the_rule_has_changed_does_not_wait_for_replay(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, crash_at_once);
}

static void
lose_power_at_once(void)
{
	struct node *slow = fall_behind_at_once();
	int64_t announced, begun;

	node_power_off(cast.primary, SOON_MS + 2 * USUAL_MS);
	world_pass(USUAL_MS);
	announced = announced_ms(slow);
	begun = world.now;
	CHECK(AWAIT(any_node_serves()));
	CHECK_LT(world.now - begun, 2 * announced);
	CHECK_LT(announced, 2 * (world.now - begun));
}

static void
a_wait_that_nobody_has_foreseen_is_announced_after_the_failure(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, lose_power_at_once);
}

static void
slow_down_during_promotion(void)
{
	struct node *slow = make_late_with_last_wal();
	pid_t pid = slow->server.pid;
	unsigned nfailures = 0;

	node_power_off(cast.primary, (int64_t)5 * SOON_MS / 2);
	world_pass(SOON_MS / 2);
	CHECK(AWAIT(slow->resource.action == ACTION_PROMOTE));
	for (unsigned i = 0; i < SOON_MS / STEP_MS; i++) {
		bool had_failed = slow->resource.must_demote;

		slow->server.replay_step = i % 3 == 0;
		world_pass(STEP_MS);
		nfailures += slow->resource.must_demote && !had_failed;
	}
	CHECK_EQ(nfailures, 1);
	slow_down(slow);
	CHECK(AWAIT(script_serves(slow)));
	CHECK_EQ(slow->server.pid, pid);
}

static void
a_wrong_estimate_costs_one_promote_action(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, slow_down_during_promotion);
}

/* Whenever the replay ends, the server has time for a slow promotion. */
static void
end_replay_near_the_deadline(void)
{
	struct node *slow = make_late_with_last_wal();
	pid_t pid = slow->server.pid;
	int64_t attempt_ms = (int64_t)world.config.promote_s * 1000;

	node_power_off(cast.primary, (int64_t)2 * SOON_MS);
	world_pass(SOON_MS / 2);
	CHECK(AWAIT(slow->resource.action == ACTION_PROMOTE));
	slow->server.replay_step = 1;
	slow->server.backlog = (uint64_t)(attempt_ms * 3 / 4 / STEP_MS);
	CHECK(AWAIT(slow->server.promoted_at != 0));
	slow->server.promoted_at += attempt_ms / 3;
	CHECK(AWAIT(script_serves(slow)));
	CHECK_EQ(slow->server.pid, pid);
}

static void
no_grant_is_given_too_late_to_be_used(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, end_replay_near_the_deadline);
}

CHECK_CASES(a_late_standby_is_synchronous_only_if_commits_need_it,
    a_late_standby_does_not_delay_the_promotion_of_another,
    commits_do_not_wait_for_it_if_another_standby_is_left,
    a_restarted_old_primary_acknowledges_in_its_place,
    a_replay_may_take_longer_than_the_promote_action,
    a_late_standby_with_the_last_wal_is_promoted_and_not_rebuilt,
    after_a_crash_the_old_primary_takes_its_place,
    a_replay_that_stops_does_not_hold_back_the_ready_standby,
    a_crash_before_the_rule_has_changed_does_not_wait_for_replay,
    a_wait_that_nobody_has_foreseen_is_announced_after_the_failure,
    a_wrong_estimate_costs_one_promote_action,
    no_grant_is_given_too_late_to_be_used)
