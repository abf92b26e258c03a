/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Standbys that have the WAL on their disks, but replay it late. */
#include <stdlib.h>

#include "keeper/pacemaker/decide_score.h"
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

/* Cuts the primary's power. The announced time must be right, and no promotion
 * may fail. Returns the time until another node had the address. */
static int64_t
lose_primary(void)
{
	const char *text = status_after(cast.primary, "\"takeover_ms\":");
	int64_t announced = text == NULL ? 0 : atoll(text);
	int64_t begun = world.now, address_ms = 0;
	bool has_failed = false;

	node_power_off(cast.primary, 3 * announced);
	while (world.now - begun < 2 * announced && world.violation == NULL &&
	       (judge_primary() == NULL || !script_serves(judge_primary()))) {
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

static void
leave_and_return(void)
{
	struct node *slow = cast.standbys[0];
	struct request request = { .kind = REQUEST_SWITCHOVER };

	slow_down(slow);
	world_pass(FALL_BEHIND_MS);
	CHECK(!is_in_rule(slow) && is_in_rule(cast.standbys[1]));
	CHECK_EQ(slow->resource.score, SCORE_REPLAYING);
	strcpy(request.node, slow->name);
	CHECK(strstr(script_refusal(slow, request), "too much WAL") != NULL);
	node_power_off(cast.standbys[1], 15000);
	CHECK(AWAIT(is_in_rule(slow) && script_serves(cast.primary)));
	CHECK(AWAIT(is_in_rule(cast.standbys[1]) && !is_in_rule(slow)));
	slow->server.slow_until = 0;
	CHECK(AWAIT(is_in_rule(slow) && slow->resource.score == SCORE_READY));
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

CHECK_CASES(a_late_standby_is_synchronous_only_if_commits_need_it,
    a_late_standby_does_not_delay_the_promotion_of_another,
    commits_do_not_wait_for_it_if_another_standby_is_left,
    a_restarted_old_primary_acknowledges_in_its_place,
    a_replay_may_take_longer_than_the_promote_action)
