/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * agents.c - the actions of the agents for the database and the address.  They
 * send the keeper the same requests as those in agents/, in the same order.
 */
#include <string.h>

#include "lib/node_set.h"
#include "lib/text.h"
#include "tests/keepersim/world.h"

#define LATE_MS    2000 /* for a keeper that hangs */
#define SILENCE_MS 5000 /* for one that hangs during a promotion */
#define ADDRESS_MS 20000

/* A step returns the time until the next one, or one of these. */
enum { AGAIN = -1, DONE = -2, FAILED = -3 };

static bool
needs_build(const struct node *node)
{
	const struct server *server = &node->server;

	return server->build_source == NULL &&
	       (server->is_half_built ||
		   (server_answers(node) && server->role != ROLE_PRIMARY &&
		       (server->flaw != DETAIL_UNKNOWN ||
			   node->resource.answer.around.is_foreign)));
}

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
	of->wants_build = needs_build(node);
	of->sync_least = is_member ? config->sync_least : node->sync_least;
	of->nsync_targets = 1;
	of->sync_targets[0] =
	    (struct request_sync_target){ .wanted = is_member
							? config->sync_standbys
							: node->sync_standbys,
		    .acks = 1,
		    .least = of->sync_least };
}

/* The answer is in resource.answer. */
static bool
ask(struct node *node, enum request_kind kind, bool flag)
{
	struct resource *resource = &node->resource;
	struct request request = { .kind = kind,
		.database = DATABASE,
		.address = ADDRESS,
		.flag = flag,
		.deadline_ms = (uint32_t)(resource->deadline - world.now) };

	fill_registration(node, &request.registration);
	if (kind == REQUEST_REGISTER && resource->action == ACTION_MONITOR)
		request.monitor_s = 4;
	return node_request(node, &request, &resource->answer);
}

static void
withdraw_score(struct node *node)
{
	node->resource.score = SCORE_NEVER;
	node->resource.has_withdrawn = true;
}

static bool
register_database(struct node *node, bool is_start)
{
	struct resource *resource = &node->resource;

	if (ask(node, REQUEST_REGISTER, is_start || resource->has_withdrawn)) {
		resource->has_withdrawn = false;
		return true;
	}
	if (!server_is_primary(node))
		withdraw_score(node);
	return false;
}

static void
stand_down(struct node *node)
{
	if (!ask(node, REQUEST_STAND_DOWN, false))
		withdraw_score(node);
}

/* Returns ROLE_UNKNOWN if any role will do. */
static enum role
wanted_role(struct node *node)
{
	if (!world.knows_regions)
		return ROLE_STANDBY;
	return ask(node, REQUEST_REGION, false)
		   ? (enum role)node->resource.answer.around.role
		   : ROLE_UNKNOWN;
}

static void
launch(struct node *node)
{
	enum role role = wanted_role(node);

	if (node->is_on && node->server.pid == 0 && !node->server.is_half_built)
		server_launch(node, role == ROLE_UNKNOWN ? ROLE_STANDBY : role);
}

static void
restart_as_standby(struct node *node)
{
	stand_down(node);
	server_shut_down(node);
	launch(node);
}

/* The keeper has just answered a registration. */
static void
rebuild_if_allowed(struct node *node)
{
	const struct answer_surroundings *around =
	    &node->resource.answer.around;
	struct node *source = node_named(around->primary);
	enum content content = (enum content)around->content;

	if (!needs_build(node) || around->nprimaries != 1 || source == NULL ||
	    !around->may_build)
		return;
	if (!node->server.is_half_built) {
		if (content == CONTENT_UNSEEN || !around->sees_server ||
		    (!around->is_foreign &&
			around->primary_term < node->server.term))
			return;
		/* Otherwise the agent keeps a copy. */
		if (decide_overwrite_is_proof(content))
			judge_overwrite(node, source);
	}
	if (around->builds_from_leader)
		source =
		    &world
			 .nodes[region_state_own(&node->keeper.databases.all[0])
				    .leader -
				1];
	stand_down(node);
	server_shut_down(node);
	if (node->is_on)
		server_build(node, source);
}

static int64_t
step_start(struct node *node)
{
	if (host_is_fenced(node))
		return FAILED;
	if (node->resource.step == 0) {
		if (register_database(node, true))
			rebuild_if_allowed(node);
		launch(node);
		return 0;
	}
	if (node->server.pid == 0 && !node->server.is_half_built)
		return FAILED;
	if (node->server.pid != 0 && node->server.answers_at > world.now)
		return AGAIN;
	(void)register_database(node, true);
	return DONE;
}

static int64_t
step_stop(struct node *node)
{
	if (node->resource.step == 0) {
		stand_down(node);
		return world_between(20, 300);
	}
	server_shut_down(node);
	node->server.build_source = NULL;
	if (!ask(node, REQUEST_UNREGISTER, false))
		host_revoke_registration(node);
	return DONE;
}

static int64_t
step_demote(struct node *node)
{
	const struct server *server = &node->server;

	if (node->resource.step == 0) {
		stand_down(node);
		return server_is_primary(node) ? world_between(20, 300) : 0;
	}
	if (server->pid != 0 && server->role != ROLE_PRIMARY) {
		(void)ask(node, REQUEST_STAND_DOWN, true);
	} else {
		server_shut_down(node);
		launch(node);
	}
	(void)register_database(node, false);
	return DONE;
}

static int64_t
undo_promotion(struct node *node)
{
	if (node->resource.has_begun && node->server.pid != 0)
		restart_as_standby(node);
	(void)ask(node, REQUEST_GRANT_OVER, false);
	return FAILED;
}

static int64_t
step_promote(struct node *node)
{
	struct resource *resource = &node->resource;

	if (resource->step == 0)
		return !host_is_fenced(node) && node->server.pid != 0 &&
			       register_database(node, false)
			   ? 0
			   : FAILED;
	if (node->server.pid == 0 || resource->deadline <= world.now)
		return undo_promotion(node);
	if (resource->step == 1 && !server_answers(node))
		return AGAIN;
	if (!ask(node,
		resource->step == 1 ? REQUEST_GRANT_ASK : REQUEST_GRANT_STATE,
		false))
		return node->keeper_runs &&
			       world.now - resource->replied_at < SILENCE_MS
			   ? AGAIN
			   : undo_promotion(node);
	resource->replied_at = world.now;
	if (resource->answer.kind == ANSWER_WRITABLE)
		return DONE;
	if (resource->answer.kind != ANSWER_WAITING &&
	    resource->answer.kind != ANSWER_GRANTED) {
		world_trace(
		    node, "not promoted: %s", resource->answer.why.text);
		return undo_promotion(node);
	}
	if (resource->answer.kind == ANSWER_GRANTED && !resource->has_begun &&
	    !server_is_primary(node)) {
		resource->has_begun = true;
		judge_grant(node, resource->answer.term);
		loss_on_grant(node);
		server_promote(node, resource->answer.term);
	}
	return 0;
}

static bool
claims_restart(struct node *node)
{
	const struct answer *answer = &node->resource.answer;

	return answer->around.task == REQUEST_TASK_RESTART &&
	       server_answers(node) && !server_is_primary(node) &&
	       ask(node, REQUEST_TASK_CLAIM, false) &&
	       answer->kind == ANSWER_DONE;
}

static int64_t
step_monitor(struct node *node)
{
	struct resource *resource = &node->resource;
	const struct server *server = &node->server;
	enum role wanted = wanted_role(node);
	bool was_misplaced = resource->is_misplaced;

	resource->is_misplaced =
	    server_answers(node) && server->role != ROLE_PRIMARY &&
	    wanted != ROLE_UNKNOWN && wanted != server->role;
	if (!node->has_address)
		resource->has_address = false;
	if (register_database(node, false))
		rebuild_if_allowed(node);
	/* A standby's first registration announces its need for a build. */
	if (resource->step < 5 && needs_build(node))
		return 100;
	if (server->is_half_built)
		return resource->is_promoted ? FAILED : DONE;
	if (server->pid == 0 ||
	    (server_answers(node) &&
		server_is_primary(node) != resource->is_promoted))
		return FAILED;
	if ((was_misplaced && resource->is_misplaced) || claims_restart(node)) {
		restart_as_standby(node);
		(void)register_database(node, false);
	}
	return DONE;
}

/* The real agent also probes for the address, which finds only a holder that it
 * reaches. */
static int64_t
step_start_address(struct node *node)
{
	const struct answer *answer = &node->resource.answer;

	if (!ask(node, REQUEST_ADDRESS_ACQUIRE, false) ||
	    answer->kind == ANSWER_WAITING)
		return node->resource.deadline > world.now ? AGAIN : FAILED;
	if (answer->kind != ANSWER_DONE)
		return FAILED;
	node->has_address = true;
	return DONE;
}

static int64_t
step_stop_address(struct node *node)
{
	judge_stop(node);
	node->has_address = false;
	(void)ask(node, REQUEST_ADDRESS_LEFT, false);
	return DONE;
}

static const struct {
	const char *name;
	int64_t (*step)(struct node *node);
} actions[] = {
	[ACTION_START] = { "start", step_start },
	[ACTION_STOP] = { "stop", step_stop },
	[ACTION_PROMOTE] = { "promote", step_promote },
	[ACTION_DEMOTE] = { "demote", step_demote },
	[ACTION_MONITOR] = { "monitor", step_monitor },
	[ACTION_START_ADDRESS] = { "start of the address", step_start_address },
	[ACTION_STOP_ADDRESS] = { "stop of the address", step_stop_address },
};

void
agents_begin(struct node *node, enum action action)
{
	struct resource *resource = &node->resource;

	if (action != ACTION_MONITOR)
		world_trace(node, "%s begins", actions[action].name);
	resource->action = action;
	resource->step = 0;
	resource->step_at = resource->replied_at = world.now + STEP_MS;
	resource->deadline =
	    world.now + (action == ACTION_PROMOTE
				? (int64_t)world.config.promote_s * 1000
				: ADDRESS_MS);
	resource->has_begun = false;
}

void
agents_step(struct node *node)
{
	struct resource *resource = &node->resource;
	enum action action = resource->action;
	int64_t result;

	if (action == ACTION_NONE || resource->step_at > world.now ||
	    (node->hangs_until > world.now &&
		world.now - resource->step_at < LATE_MS))
		return;
	result = actions[action].step(node);
	resource->step_at = world.now + (result > 0 ? result : 0);
	if (result >= 0)
		resource->step++;
	if (result >= AGAIN || !node->is_on)
		return;
	if (action != ACTION_MONITOR || result == FAILED)
		world_trace(node, "%s %s", actions[action].name,
		    result == DONE ? "ends" : "fails");
	resource->action = ACTION_NONE;
	pacemaker_on_result(node, action, result == DONE);
}
