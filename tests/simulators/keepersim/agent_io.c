/* SPDX-License-Identifier: GPL-2.0-or-later */
/* agent_io.c - what the agent sees of the models and the keeper, and what it
 * does to them. */
#include <string.h>

#include "lib/node_set.h"
#include "protocol/zones_text.h"
#include "tests/simulators/keepersim/agent.h"

#define LATE_MS 2000

unsigned
agent_uptime_s(struct node *node)
{
	here = node;
	return (unsigned)(sim_moment_now().ms / 1000);
}

/* The keeper. */

static void
fill_registration(const struct node *node, struct request_registration *of)
{
	const struct sim_config *config = &world.config;
	bool is_member = world_has_member(node);

	strcpy(of->node, node->name);
	if (config->has_watchdog)
		strcpy(of->watchdog, WATCHDOG_DEFAULT);
	if (world.knows_regions)
		strcpy(of->regions,
		    "north=192.0.2.1,192.0.2.2,192.0.2.3 south=192.0.2.4,192.0.2.5,192.0.2.6");
	of->full = true;
	of->ndatabases = node_set_count(node->cluster);
	of->revive_s = config->revive_s;
	of->max_lag_bytes = config->max_lag_bytes;
	of->double_primary_s = 10;
	of->sync_least = is_member ? config->sync_least : node->sync_least;
	if (config->zones != NULL) {
		strcpy(of->zone, config->node_zones[node - world.nodes]);
		(void)zones_find(config->zones, of->zone, &of->zone_number,
		    &of->city_number);
		zones_add_sync_targets(config->zones, config->sync_zones, of);
		return;
	}
	of->nsync_targets = 1;
	of->sync_targets[0] =
	    (struct request_sync_target){ .wanted = is_member
							? config->sync_standbys
							: node->sync_standbys,
		    .acks = 1,
		    .least = of->sync_least };
}

bool
agent_awaits_keeper(const struct node *node, int64_t since)
{
	return node->hangs_until > world.now && world.now - since < LATE_MS;
}

bool
agent_ask(struct node *node, enum request_kind kind, bool flag)
{
	struct resource *resource = &node->resource;
	struct request_registration of = { .port = 0 };
	struct request request = {
		.kind = kind, .database = DATABASE, .registration = &of
	};

	if (kind == REQUEST_GRANT_ASK)
		request.grant.deadline_ms =
		    (uint32_t)(resource->deadline - world.now);
	else if (kind == REQUEST_ADDRESS_ACQUIRE ||
		 kind == REQUEST_ADDRESS_LEFT)
		request.address.ip = ADDRESS;
	else if (kind == REQUEST_REBUILD_ERROR)
		request.rebuild_error.ends_order = flag;
	else if (kind == REQUEST_STAND_DOWN)
		request.stays = flag;
	fill_registration(node, &of);
	return node_request(node, &request, &resource->answer);
}

bool
agent_obtain(struct node *node, enum request_kind kind)
{
	return agent_ask(node, kind, false) &&
	       node->resource.answer.kind == ANSWER_DONE;
}

static void
withdraw_score(struct node *node)
{
	node->resource.score = SCORE_NEVER;
	node->resource.memory.score_withdrawn = true;
}

void
agent_register(struct node *node, struct agent_facts *facts)
{
	struct resource *resource = &node->resource;
	struct memory *memory = &resource->memory;
	struct request_registration of = { .port = 0 };
	struct request request = { .kind = REQUEST_REGISTER,
		.registration = &of,
		.database = DATABASE,
		.registers = { .is_anew = resource->action == ACTION_START ||
					  memory->score_withdrawn,
		    .held = memory->held,
		    .monitor_s = resource->monitor_s,
		    .monitor = facts->monitor } };

	fill_registration(node, &of);
	of.preferences = node->preferences;
	of.wants_build = decide_repair_is_wanted(facts);
	if (facts->is_sick)
		strcpy(of.sick, "its start or its disk fails");
	facts->is_registered =
	    node_request(node, &request, &resource->answer) &&
	    resource->answer.kind == ANSWER_DONE;
	if (facts->is_registered) {
		facts->around = resource->answer.around;
		facts->keeps_primary = resource->answer.keeps_primary != 0;
		facts->awaits_check = resource->answer.awaits_check != 0;
		memory->score_withdrawn = false;
	} else if ((facts->answers ? facts->server.role : memory->last_role) !=
		   ROLE_PRIMARY) {
		withdraw_score(node);
	}
}

void
agent_stand_down(struct node *node)
{
	if (!agent_ask(node, REQUEST_STAND_DOWN, false))
		withdraw_score(node);
}

enum role
agent_wanted_role(struct node *node)
{
	if (!world.knows_regions)
		return ROLE_STANDBY;
	return agent_obtain(node, REQUEST_REGION)
		   ? (enum role)node->resource.answer.around.role
		   : ROLE_UNKNOWN;
}

void
sim_defect_file_read(const char *directory UNUSED, const char *resource UNUSED,
    struct defect_file *ret_file)
{
	*ret_file = (struct defect_file){ .worst = here->resource.defect };
}

/* The server. */

void
agent_observe(struct node *node, struct agent_facts *ret_facts)
{
	const struct server *server = &node->server;

	memset(ret_facts, 0, sizeof(*ret_facts));
	ret_facts->now_s = agent_uptime_s(node);
	ret_facts->policy = REBUILD_ALWAYS;
	ret_facts->memory = node->resource.memory;
	ret_facts->pid = server->pid;
	ret_facts->presence =
	    server->pid != 0 ? PROCESS_RUNNING : PROCESS_ABSENT;
	ret_facts->answers = server_answers(node);
	if (ret_facts->answers)
		sql_read_state(node, &ret_facts->server);
	else
		ret_facts->failure = sql_failure(node);
	ret_facts->origin.data_id = server->data_id;
	ret_facts->origin.half_built = server->is_half_built;
	if (server->has_panicked && decide_start_has_crashed(ret_facts))
		why_set(&ret_facts->origin.damage, "the WAL is damaged");
	ret_facts->build = node->copy.progress;
	ret_facts->copy.is_own = copy_runs(node);
	ret_facts->copy.kb = node->copy.kb;
}

void
agent_halt(struct node *node)
{
	copy_kill(node);
	server_shut_down(node);
}

void
agent_launch(struct node *node)
{
	struct memory *memory = &node->resource.memory;
	enum role role;

	agent_halt(node);
	role = agent_wanted_role(node);
	repair_note_interruption(
	    REPAIR_BY_LAUNCH, agent_uptime_s(node), memory);
	memory->slow = 0;
	memory->launched_s = agent_uptime_s(node);
	memory->last_role = role == ROLE_UNKNOWN ? ROLE_STANDBY : role;
	if (node->is_on && !node->server.is_half_built)
		server_launch(node, memory->last_role);
}
