/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * actions.c - Pacemaker's actions for the database and the address, cut into
 * steps of virtual time.  Only the order of the steps and their waits are
 * modelled here.
 */
#include "agents/opengauss/decide_monitor.h"
#include "agents/opengauss/faults.h"
#include "tests/simulators/keepersim/agent.h"

/* As in agents/. */
#define SILENCE_MS       5000 /* for a keeper that hangs during a promotion */
#define SETTLED_MS       1000 /* a start waits for a recovery */
#define FAILOVER_POLL_MS 200
#define LISTENS_MS       2000
#define ANSWER_MS        2000
#define PROBE_MS         2000
#define MONITOR_S        4
#define ADDRESS_MS       20000

/* A step returns the time until the next one, or one of these. */
enum { AGAIN = -1, DONE = -2, FAILED = -3 };

static bool
register_database(struct node *node)
{
	struct agent_facts facts;

	agent_observe(node, &facts);
	agent_register(node, &facts);
	return facts.is_registered;
}

static int64_t
end_with_repairer(struct node *node)
{
	(void)register_database(node);
	repair_leave(node);
	return DONE;
}

static void
restart_as_standby(struct node *node)
{
	agent_stand_down(node);
	agent_launch(node);
}

static bool
hands_over_damage(struct node *node, struct agent_facts *facts)
{
	if (facts->origin.damage.text[0] == '\0')
		return false;
	agent_register(node, facts);
	repair_catch_up(node, facts);
	return facts->memory.is_damaged;
}

static int64_t
begin_start(struct node *node)
{
	struct agent_facts facts;

	node->resource.defect = (struct defect){ DEFECT_NONE, "" };
	if (host_is_fenced(node))
		return FAILED;
	agent_observe(node, &facts);
	agent_register(node, &facts);
	if (decide_start_rebuilds(&facts)) {
		repair_note_start(&facts, &node->resource.memory);
		repair_catch_up(node, &facts);
		return end_with_repairer(node);
	}
	if (hands_over_damage(node, &facts))
		return end_with_repairer(node);
	if (node->server.pid == 0)
		agent_launch(node);
	return 0;
}

static int64_t
end_failed_launch(struct node *node)
{
	struct agent_facts facts;

	agent_stand_down(node);
	agent_observe(node, &facts);
	if (hands_over_damage(node, &facts))
		return end_with_repairer(node);
	node->resource.defect =
	    (struct defect){ DEFECT_FAILED, "the database did not start" };
	facts.is_sick = true;
	agent_register(node, &facts);
	return FAILED;
}

static int64_t
step_start(struct node *node)
{
	unsigned step = node->resource.step;

	if (step == 0)
		return begin_start(node);
	if (node->server.pid == 0)
		return end_failed_launch(node);
	if (server_answers(node) ||
	    world.now - node->server.listens_at >= SETTLED_MS ||
	    (step % (FAILOVER_POLL_MS / STEP_MS) == 0 &&
		agent_obtain(node, REQUEST_FAILOVER_WAITS)))
		return end_with_repairer(node);
	return 0;
}

static int64_t
step_stop(struct node *node)
{
	struct memory *memory = &node->resource.memory;

	if (node->resource.step == 0) {
		agent_stand_down(node);
		return world_between(20, 300);
	}
	repair_note_stop(node->server.pid == 0, agent_uptime_s(node), memory);
	agent_halt(node);
	memory->last_role = ROLE_UNKNOWN;
	if (!agent_ask(node, REQUEST_UNREGISTER, false))
		host_revoke_registration(node);
	return DONE;
}

static int64_t
step_demote(struct node *node)
{
	if (node->resource.step == 0) {
		agent_stand_down(node);
		return server_is_primary(node) ? world_between(20, 300) : 0;
	}
	if (node->server.pid != 0 && !server_is_primary(node))
		(void)agent_ask(node, REQUEST_STAND_DOWN, true);
	else if (!copy_runs(node))
		agent_launch(node);
	return end_with_repairer(node);
}

static int64_t
undo_promotion(struct node *node)
{
	if (node->resource.has_begun && node->server.pid != 0)
		restart_as_standby(node);
	(void)agent_ask(node, REQUEST_GRANT_OVER, false);
	return FAILED;
}

static int64_t
step_promote(struct node *node)
{
	struct resource *resource = &node->resource;

	if (resource->step == 0)
		return !host_is_fenced(node) && node->server.pid != 0 &&
			       register_database(node)
			   ? 0
			   : FAILED;
	if (node->server.pid == 0 || resource->deadline <= world.now)
		return undo_promotion(node);
	if (resource->step == 1 && !server_answers(node))
		return AGAIN;
	if (!agent_ask(node,
		resource->step == 1 ? REQUEST_GRANT_ASK : REQUEST_GRANT_STATE,
		false))
		return node->keeper_runs &&
			       world.now - resource->replied_at < SILENCE_MS
			   ? AGAIN
			   : undo_promotion(node);
	resource->replied_at = world.now;
	if (resource->answer.kind == ANSWER_WRITABLE) {
		resource->memory.last_role = ROLE_PRIMARY;
		resource->memory.slow = 0;
		return DONE;
	}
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
awaits_server(const struct node *node)
{
	enum session_failure failure = sql_failure(node);

	return node->server.pid != 0 && !server_answers(node) &&
	       failure != SESSION_STARTING &&
	       world.now - node->resource.begun_at <
		   (failure == SESSION_REFUSED ? LISTENS_MS : ANSWER_MS);
}

/* A monitor logs in by itself unless the keeper has seen the server. */
static bool
login_hangs(struct node *node)
{
	return troubles_block_logins(node) &&
	       !agent_obtain(node, REQUEST_SERVER);
}

/* A write that began in an earlier monitor is not awaited again. */
static bool
awaits_probes(struct node *node)
{
	int64_t ms = world.now - node->resource.begun_at;

	return (ms < PROBE_MS && troubles_stall(node) &&
		   node->resource.memory.hangs == 0) ||
	       (ms < ANSWER_MS && login_hangs(node));
}

static void
learn_from_monitor(const struct agent_facts *facts, struct health health,
    struct memory *memory)
{
	memory->slow = health.slow ? memory->slow + 1 : 0;
	memory->hangs = decide_sick_times(facts, memory->hangs);
	memory->misplaced =
	    decide_monitor_has_wrong_role(facts) ? memory->misplaced + 1 : 0;
	if (facts->answers)
		memory->last_role = facts->server.role;
}

static int64_t
step_monitor(struct node *node)
{
	struct resource *resource = &node->resource;
	struct agent_facts facts;
	struct monitor_note note;
	struct health health;

	if (!node->has_address)
		resource->has_address = false;
	if (awaits_server(node) || awaits_probes(node))
		return AGAIN;
	agent_observe(node, &facts);
	if (facts.answers && login_hangs(node)) {
		facts.answers = false;
		facts.failure = SESSION_NO_ANSWER;
	}
	troubles_probe_disk(node, &facts);
	decide_monitor_result(
	    &facts, DEGRADED_TRIES, resource->monitor_s, &facts.monitor);
	facts.wanted = agent_wanted_role(node);
	agent_register(node, &facts);
	if (facts.presence == PROCESS_RUNNING || facts.memory.rebuilding ||
	    facts.memory.repair != REPAIR_IDLE)
		repair_catch_up(node, &facts);
	health =
	    decide_monitor(&facts, false, DEGRADED_TRIES, &resource->reason);
	decide_monitor_note(&facts, &resource->reason, &note);
	host_leave_note(node, &note);
	if (resource->reason.text[0] != '\0')
		world_trace(node, "monitor: %s", resource->reason.text);
	if (decide_monitor_must_change_role(&facts) ||
	    (decide_monitor_must_be_restarted(&facts) &&
		agent_obtain(node, REQUEST_TASK_CLAIM))) {
		restart_as_standby(node);
		facts.answers = false;
		agent_register(node, &facts);
	}
	learn_from_monitor(&facts, health, &resource->memory);
	if (health.status == OCF_RUNNING_PROMOTED ||
	    health.status == OCF_DEGRADED_PROMOTED)
		return resource->is_promoted ? DONE : FAILED;
	if (health.status != OCF_SUCCESS && health.status != OCF_DEGRADED)
		return FAILED;
	repair_leave(node);
	return resource->is_promoted ? FAILED : DONE;
}

/* The real agent also probes for the address, which finds only a holder that it
 * reaches. */
static int64_t
step_start_address(struct node *node)
{
	const struct answer *answer = &node->resource.answer;

	if (!agent_ask(node, REQUEST_ADDRESS_ACQUIRE, false) ||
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
	(void)agent_ask(node, REQUEST_ADDRESS_LEFT, false);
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
actions_begin(struct node *node, enum action action)
{
	struct resource *resource = &node->resource;

	if (action != ACTION_MONITOR)
		world_trace(node, "%s begins", actions[action].name);
	if (action == ACTION_DEMOTE)
		troubles_on_demotion(node);
	resource->action = action;
	resource->step = 0;
	resource->step_at = resource->replied_at = world.now + STEP_MS;
	resource->deadline =
	    world.now + (action == ACTION_PROMOTE
				? (int64_t)world.config.promote_s * 1000
				: ADDRESS_MS);
	resource->has_begun = false;
	resource->begun_at = world.now;
	if (action == ACTION_START_ADDRESS || action == ACTION_STOP_ADDRESS)
		return;
	resource->monitor_s = action == ACTION_MONITOR ? MONITOR_S : 0;
	resource->repairer.ends_at = 0;
}

void
actions_step(struct node *node)
{
	struct resource *resource = &node->resource;
	enum action action = resource->action;
	int64_t result;

	/* Pacemaker's monitors of the database go on meanwhile. */
	if (action == ACTION_START_ADDRESS && resource->repairer.ends_at != 0)
		resource->repairer.ends_at += STEP_MS;
	if (action == ACTION_NONE || resource->step_at > world.now ||
	    agent_awaits_keeper(node, resource->step_at))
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
