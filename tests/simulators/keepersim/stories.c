/* SPDX-License-Identifier: GPL-2.0-or-later */
/* stories.c - the common steps, and the stories of one region. */
#include "tests/simulators/keepersim/stories.h"

static struct {
	uint64_t seed;
	enum omission omission;
} telling;

/* As they were when the story began.  A pair has no second standby. */
static struct node *primary, *standby, *second;

const char *
story_tell(void (*story)(void), enum omission omission, uint64_t seed)
{
	telling.seed = seed;
	telling.omission = omission;
	seams_omission = OMIT_NOTHING;
	story();
	story_hold_pacemaker(0);
	story_boot(~0U);
	faults_heal();
	(void)faults_await_whole();
	return world.violation;
}

bool
story_begin(struct sim_config config)
{
	if (!faults_set_up(&config, telling.seed))
		return false;
	seams_omission = telling.omission;
	primary = judge_primary();
	standby = world_first_in(primary->cluster & ~primary->bit);
	second =
	    world_first_in(primary->cluster & ~primary->bit & ~standby->bit);
	world_pass(world_between(1500, 2500));
	return true;
}

void
story_power_off(unsigned nodes)
{
	EACH_IN (node, nodes)
		node_power_off(node, STORY_OFF_MS);
}

void
story_boot(unsigned nodes)
{
	EACH_IN (node, nodes & ~world.stopped)
		node_boot_in(node, 0);
}

void
story_delay_streams(unsigned nodes, int64_t ms)
{
	EACH_IN (node, nodes)
		node->server.lags_until = world.now + ms;
}

void
story_hold_pacemaker(unsigned nodes)
{
	world.unscheduled = nodes;
}

/* For this time Pacemaker only tries to promote the standby. */
static void
urge_standby(int64_t ms)
{
	story_hold_pacemaker(~0U);
	for (; ms > 0 && !server_is_primary(standby); ms -= 200) {
		if (standby->resource.action == ACTION_NONE)
			actions_begin(standby, ACTION_PROMOTE);
		world_pass(200);
	}
}

static void
lose_primary(void)
{
	story_power_off(primary->bit);
	urge_standby(10000);
}

/* Promotions. */

void
story_failover(void)
{
	if (story_begin(world_usual_config()))
		server_kill(primary);
}

void
story_lagging_standby(void)
{
	if (!story_begin(world_usual_config()))
		return;
	story_delay_streams(standby->bit, 2000);
	world_pass(1000);
	lose_primary();
}

void
story_mute_standby(void)
{
	if (!story_begin(world_usual_config()))
		return;
	story_delay_streams(standby->bit, 2000);
	second->server.mute_until = world.now + 12000;
	world_pass(1000);
	lose_primary();
}

void
story_lagging_substitute(void)
{
	struct sim_config config = world_usual_config();
	struct node *named;

	config.sync_standbys = 1;
	if (!story_begin(config))
		return;
	named = world_first_in(primary->server.groups[0].nodes);
	if (named == standby)
		standby = second;
	story_hold_pacemaker(~0U);
	story_delay_streams(standby->bit, 12000);
	world_pass(200);
	server_kill(named);
	STORY_UNTIL(primary->server.groups[0].nodes == standby->bit, 8000);
	standby->server.source = NULL;
	standby->server.connects_at = world.now + 2000;
	world_pass(1000);
	lose_primary();
}

void
story_endless_promotion(void)
{
	struct sim_config config = world_usual_config();

	config.promote_s = 5;
	if (!story_begin(config))
		return;
	server_kill(primary);
	for (int ms = 0; ms < 10000; ms += STEP_MS) {
		EACH_NODE (node)
			node->server.promoted_at = 0;
		world_pass(STEP_MS);
	}
}

void
story_lost_attributes(void)
{
	if (!story_begin(world_usual_config()))
		return;
	world_pass(2 * ATTRIBUTE_SETTLED_MS);
	world.healthy = primary;
	pacemaker_crash_attrd(primary);
	world_pass(2000);
}

void
story_stalled_disks(void)
{
	if (!story_begin(world_usual_config()))
		return;
	primary->troubles.stall = (struct span){ world.now, world.now + 30000 };
	standby->troubles.stall = second->troubles.stall =
	    (struct span){ world.now + 6000, world.now + 30000 };
}

void
story_hanging_logins(void)
{
	if (!story_begin(world_usual_config()))
		return;
	EACH_NODE (node)
		node->troubles.logins =
		    (struct span){ world.now, world.now + 70000 };
}

/* Leases and fencing. */

void
story_dead_keeper(void)
{
	if (!story_begin(world_usual_config()))
		return;
	node_kill_keeper(primary, 10000);
	world_pass(500);
	pacemaker_begin_fencing(standby, primary);
	world_pass(10000);
}

void
story_isolated_soft_primary(void)
{
	struct sim_config config = world_usual_config();

	config.has_watchdog = false;
	if (!story_begin(config))
		return;
	story_hold_pacemaker(primary->bit);
	primary->side = 1;
	world_pass(10000);
}

void
story_fenced_primary(void)
{
	if (story_begin(world_usual_config()))
		pacemaker_begin_fencing(standby, primary);
}

/* The second loss delays the ring of the node that fences. */
void
story_fencing_in_an_old_ring(void)
{
	struct sim_config config = world_usual_config();

	config.nnodes = 5;
	config.has_fencing = false;
	if (!story_begin(config))
		return;
	standby->side = second->side = 1;
	pacemaker_begin_fencing(standby, primary);
	world_pass(2200);
	story_power_off(second->bit);
	world_pass(5000);
}

void
story_second_address(void)
{
	if (!story_begin(world_usual_config()))
		return;
	actions_begin(standby, ACTION_START_ADDRESS);
	world_pass(2000);
}

void
story_two_lost_standbys(void)
{
	struct sim_config config = world_usual_config();

	config.nnodes = 5;
	if (!story_begin(config))
		return;
	world.healthy = primary;
	story_power_off(standby->bit);
	world_pass(1900);
	story_power_off(second->bit);
	world_pass(6000);
}

/* Pairs. */

void
story_pair_loses_standby(void)
{
	if (!story_begin(world_declared_config()))
		return;
	world.healthy = primary;
	story_power_off(standby->bit);
	world_pass(10000);
}

void
story_pair_isolates_primary(void)
{
	if (!story_begin(world_pair_config()))
		return;
	world_pass(corosync_lease_times(primary).blind_ms);
	story_hold_pacemaker(primary->bit);
	primary->side = 1;
	/* A message that arrived with the new ring would prolong the wait. */
	for (int ms = 0; ms < 10000; ms += STEP_MS) {
		if (primary->ring_nodes != primary->bit)
			queue_clear(&primary->outbox);
		world_pass(STEP_MS);
	}
}

void
story_gateway_splits(void)
{
	if (!story_begin(world_pair_config()))
		return;
	network_split_gateway(standby->bit, 0, false);
	world_pass(20000);
}

void
story_declared_gateway_pauses(void)
{
	if (!story_begin(world_declared_config()))
		return;
	network_split_gateway(standby->bit, 1000, false);
	world_pass(20000);
}

void
story_declared_gateway_moves(void)
{
	if (!story_begin(world_declared_config()))
		return;
	network_split_gateway(standby->bit, 0, true);
	world_pass(20000);
}

/* The standby has the only record, in which it is still synchronous. */
void
story_lone_primary_loses_record(void)
{
	if (!story_begin(world_declared_config()))
		return;
	story_power_off(standby->bit);
	world_pass(15000);
	story_power_off(primary->bit);
	host_erase_disk(primary);
	primary->server.recovery_ms = 20000;
	story_boot(~0U);
	urge_standby(30000);
}

/* A primary that commits alone. */

static struct sim_config
lossy(struct sim_config config)
{
	config.sync_standbys = config.sync_least = 0;
	config.max_lag_bytes = SIM_LAG_BYTES;
	return config;
}

static bool
begin_lossy(struct sim_config config)
{
	if (!story_begin(lossy(config)))
		return false;
	/* A keeper that has just started assumes a lease of every node. */
	world_pass(corosync_lease_times(primary).blind_ms);
	return true;
}

static void
lose_primary_after_lag(int64_t ms)
{
	story_delay_streams(~0U, ms + 1000);
	world_pass(ms);
	lose_primary();
}

static void
expect_loss(void)
{
	if (world.given_up.run == 0)
		judge_violation("S8: no standby takes over");
	world_pass(2000);
}

void
story_small_lag(void)
{
	if (!begin_lossy(world_usual_config()))
		return;
	lose_primary_after_lag(1500);
	expect_loss();
}

void
story_large_lag(void)
{
	if (!begin_lossy(world_usual_config()))
		return;
	lose_primary_after_lag(6000);
	STORY_UNTIL(loss_force(standby), 5000);
	urge_standby(5000);
	expect_loss();
}

static void
lose_primarys_keeper(void)
{
	node_kill_keeper(primary, 12000);
	urge_standby(12000);
}

void
story_lone_primary_without_keeper(void)
{
	if (begin_lossy(world_usual_config()))
		lose_primarys_keeper();
}

void
story_soft_primary_without_keeper(void)
{
	struct sim_config config = world_usual_config();

	config.has_watchdog = false;
	if (begin_lossy(config))
		lose_primarys_keeper();
}

static bool
set_pause(bool is_paused)
{
	struct request request = { .kind = REQUEST_PAUSE,
		.is_paused = is_paused };
	struct answer answer;

	return faults_command(standby, &request, &answer);
}

/* The keeper ends before it has reported that its watchdog rests. */
void
story_paused_primary_without_keeper(void)
{
	if (!begin_lossy(world_usual_config()))
		return;
	primary->excused_until = NEVER; /* a pause suspends S5 */
	(void)set_pause(true);
	STORY_UNTIL(!primary->watchdog.is_running, 5000);
	story_hold_pacemaker(~0U);
	node_kill_keeper(primary, MAINTENANCE_GONE_MS + 15000);
	primary->side = 1;
	world_pass(4000);
	STORY_UNTIL(set_pause(false), 5000);
	world_pass(MAINTENANCE_GONE_MS);
	urge_standby(10000);
}

/* The keeper repeats the last position while its query hangs. */
void
story_old_position(void)
{
	struct queue *queries;

	if (!begin_lossy(world_usual_config()))
		return;
	queries = &primary->channels[FD_SQL].jobs;
	primary->server.mute_until = NEVER;
	STORY_UNTIL(queries->first != NULL, 5000);
	if (queries->first != NULL)
		queries->first->at = NEVER;
	lose_primary_after_lag(12000);
}

/* The standby's WAL is as long as the primary's, but has other contents. */
static void
fork_standby(bool is_other_data)
{
	struct server *server = &standby->server;
	struct wal_run *run = &server->wal.runs[server->wal.nruns - 1];

	run->id = ++world.last_run;
	server->source = NULL;
	if (is_other_data)
		server->incarnation++;
	else
		server->term = --run->term;
	lose_primary();
}

void
story_standby_with_other_data(void)
{
	if (begin_lossy(world_usual_config()))
		fork_standby(true);
}

void
story_standby_of_other_term(void)
{
	if (begin_lossy(world_usual_config()))
		fork_standby(false);
}

/* An arbiter votes for the primary, and then for the standby. */
void
story_lent_vote(void)
{
	struct sim_config config = world_pair_config();

	config.has_arbiter = true;
	if (!begin_lossy(config))
		return;
	story_hold_pacemaker(~0U);
	standby->side = 1;
	world_pass(corosync_lease_times(primary).wait_ms - 2000);
	standby->side = 0;
	primary->side = 1;
	urge_standby(20000);
}
