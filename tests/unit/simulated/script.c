/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/unit/simulated/script.h"

#include <stdlib.h>

#include "keeper/core/record/pause.h"
#include "lib/node_set.h"

#define NSEEDS 3

struct script_cast cast;

static int64_t begun_at;

static void
assign_roles(void)
{
	unsigned n = 0;

	cast.primary = judge_primary();
	cast.pid = cast.primary->server.pid;
	EACH_IN (node, cast.primary->cluster & ~cast.primary->bit)
		if (n < 2)
			cast.standbys[n++] = node;
}

/* A command at the beginning of a script would otherwise be refused. */
static bool
are_streams_reported(void)
{
	EACH_NODE (node)
		EACH_IN (standby, node->cluster) {
			const struct peer *peer = peers_get(
			    &node->keeper.databases.all[0].peers, standby->id);

			if (standby->server.source != NULL &&
			    (peer == NULL || !peer->report.receiving))
				return false;
		}
	return true;
}

void
script_run(const struct sim_config *config, void (*script)(void))
{
	const char *only = getenv("SEED");
	unsigned long seed = only == NULL ? 1 : strtoul(only, NULL, 10);
	unsigned long last = only == NULL ? NSEEDS : seed;

	for (; seed <= last && check_failures == 0; seed++) {
		printf("seed %lu\n", seed);
		fflush(stdout);
		if (faults_set_up(config, seed)) {
			CHECK(AWAIT(are_streams_reported()));
			assign_roles();
			begun_at = world.now;
			/* Scripts pause promotions and leave changes
			 * unfinished, which the keepers rightly report. */
			world.disturbed_at = NEVER;
			script();
			faults_heal();
			CHECK(world_await(judge_is_whole, SOON_MS));
		}
		CHECK_STR(world.violation == NULL ? "" : world.violation, "");
	}
}

struct sim_config
script_unfenced_config(void)
{
	struct sim_config config = world_usual_config();

	config.has_watchdog = config.has_fencing = false;
	config.ignores_quorum = true;
	return config;
}

void
script_wake_keeper(struct node *node)
{
	node->hangs_until = 0;
	node_wake(node, world.now);
}

bool
script_primary_lives(void)
{
	return cast.primary->server.pid == cast.pid;
}

bool
script_serves(const struct node *node)
{
	return node == judge_primary() && node->has_address &&
	       world.last_commit.term == node->server.term &&
	       world.now - world.last_commit.at <= 100;
}

bool
script_standby_serves(void)
{
	return script_serves(cast.standbys[0]) ||
	       (world.config.nnodes > 2 && script_serves(cast.standbys[1]));
}

unsigned
script_rebooted(void)
{
	unsigned nodes = 0;

	EACH_NODE (node)
		if (!node->is_on || node->booted_at > begun_at)
			nodes |= node->bit;
	return nodes;
}

const struct record *
script_record(const struct node *node)
{
	const struct view *view = &node->keeper.databases.all[0].view;

	return node->keeper_runs && node->keeper.databases.n > 0 &&
		       view_is_active(view)
		   ? view_last_record(view)
		   : NULL;
}

bool
script_have_view(unsigned nodes)
{
	EACH_IN (node, nodes) {
		const struct record *record = script_record(node);

		if (record == NULL || record->nmembers != node_set_count(nodes))
			return false;
		EACH_IN (member, nodes)
			if (!record_has_member(record, member->id))
				return false;
	}
	return true;
}

static bool
requests_pause(struct node *node, bool is_paused)
{
	struct request request = { .kind = REQUEST_PAUSE,
		.is_paused = is_paused };
	const struct record *record;
	struct answer answer;

	if (!faults_command(node, &request, &answer))
		return false;
	record = view_record(&node->keeper.databases.all[0].view);
	return record != NULL && record->paused == is_paused &&
	       pause_frees_leases(record) == is_paused;
}

bool
script_set_pause(struct node *node, bool is_paused)
{
	return AWAIT(requests_pause(node, is_paused));
}

const char *
script_refusal(struct node *node, struct request request)
{
	static struct answer answer;

	(void)faults_command(node, &request, &answer);
	return answer.kind == ANSWER_REFUSED ? answer.why.text : "";
}

void
script_cut_power(unsigned nodes)
{
	EACH_IN (node, nodes)
		node_power_off(node, NEVER);
}
