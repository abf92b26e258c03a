/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/command_detach.h"

#include <glib.h>

#include "cli/admin/pooler.h"
#include "cli/admin/primary_move.h"
#include "cli/admin/unlogged_tables.h"
#include "cli/cluster/inquiry.h"
#include "cli/cluster/selection.h"
#include "cli/cluster/status_lookup.h"
#include "cli/items.h"
#include "cli/remote/remote.h"
#include "cli/subcommand.h"
#include "cli/terminal/output.h"
#include "cli/tool.h"
#include "lib/run.h"

/* The lag of a new synchronous standby. */
#define NEAR_BYTES (16 * 1024 * 1024)
#define REFUSAL_MS 5000 /* a busy node may miss a report */
#define RETRY_MS   2000

#define EACH_RUNNING(resource, cib)                                            \
	for (const struct cib_database *(resource) = (cib).databases;          \
	     (resource) < (cib).databases + (cib).ndatabases; (resource)++)    \
		if (!(resource)->is_disabled && !(resource)->is_released)

/* Returns NULL while the database has no primary, or changes it or its rule.
 * An earlier rule may name the only copy of a commit. */
static const struct status_database *
find_settled(const struct detach *job, const char *name, struct why *why)
{
	const struct status_database *database =
	    status_lookup_database(&job->status, name, why);

	if (database == NULL || status_lookup_follows_region(database))
		return database;
	if (status_lookup_primary(database) == NULL)
		why_set(why, "%s has no primary", name);
	else if (database->has.wish || database->record.rules == NULL ||
		 database->record.rules->next != NULL)
		why_set(why,
		    "%s is changing its primary or its synchronous standbys",
		    name);
	else
		return database;
	return NULL;
}

static bool
may_sync(const struct cib_database *resource, const struct status_node *node)
{
	return !node->cascaded && !items_have(resource->never_sync, node->name);
}

/* A standby that delays its replay on purpose stays inconsistent for as long,
 * so it is not waited for. */
static bool
is_catching_up(const struct status_node *node)
{
	return strcmp(node->db_state, "Catchup") == 0 ||
	       (node->inconsistent && node->apply_delay_ms == 0);
}

/* Returns true if the standby streams, has caught up, and is synchronous, or
 * near enough to step in while the keepers want no further synchronous standby.
 */
static bool
counts(const struct cib_database *resource,
    const struct status_database *database, const struct status_node *node)
{
	const struct status_node *primary = status_lookup_primary(database);
	const struct cib_count wanted = resource->sync_standbys;
	unsigned n = 0;
	int64_t lag;

	if (!status_lookup_is_online(node) || !status_lookup_answers(node) ||
	    !node->receiving || is_catching_up(node))
		return false;
	if (primary == NULL || !may_sync(resource, node) ||
	    status_lookup_rule_has(database->record.rules, node->name))
		return true;
	EACH_ELEMENT (other, database->nodes)
		n +=
		    status_lookup_rule_has(database->record.rules, other->name);
	return status_lookup_lag(primary, node, &lag) && lag <= NEAR_BYTES &&
	       (n >= (wanted.is_set ? wanted.value : 2) || resource->is_lite ||
		   resource->has_sync_zones || cib_is_asynchronous(resource) ||
		   node->apply_delay_ms > 0);
}

/* A detached node does not stay, because it may be switched off at any time. */
static bool
stays(
    const struct detach *job, const struct status_node *node, const char *goes)
{
	return status_lookup_is_online(node) && strcmp(node->name, goes) != 0 &&
	       !items_have(job->detached, node->name);
}

static bool
keeps_commits(const struct detach *job, const struct cib_database *resource,
    const char *goes, struct why *why)
{
	const struct status_database *database =
	    find_settled(job, resource->name, why);
	const struct status_node *next = status_lookup_primary(database);
	const struct cib_count least = resource->sync_least;
	unsigned n = 0;

	if (next == NULL)
		return database != NULL; /* it follows another region */
	if (!stays(job, next, goes)) {
		next = status_lookup_node(database, database->outlook.node);
		if (database->record.held)
			return why_fail(why,
			    "promotions are paused: run gaussha resume first");
		if (!stays(job, next, goes) || next->objection[0] != '\0')
			return why_fail(why, "no standby could take over");
	}
	EACH_ELEMENT (node, database->nodes)
		n += node != next && stays(job, node, goes) &&
		     may_sync(resource, node) &&
		     counts(resource, database, node);
	return n >= (least.is_set ? least.value : 1) ||
	       why_fail(why,
		   "writes to %s would wait, because fewer standbys than sync_least would stream and count",
		   resource->name);
}

static bool
is_managed(const struct detach *job, struct why *why)
{
	if (!job->has_pacemaker || job->status.databases == NULL)
		return why_fail(why,
		    "Pacemaker or the keeper does not answer on this node");
	return strcmp(job->cib.maintenance_mode, "true") != 0 ||
	       why_fail(why,
		   "Pacemaker starts and stops nothing during its maintenance: run pcs property set maintenance-mode=false first");
}

bool
decide_detach_may_go(
    const struct detach *job, const char *node, struct why *why)
{
	const struct status_database *any = job->status.databases;
	unsigned votes;

	if (!is_managed(job, why))
		return false;
	votes = any->view.keepers == 2 && any->view.device_votes > 0 &&
		strcmp(any->silence.outcome, "needs_gateway") != 0;
	EACH_ELEMENT (other, any->nodes)
		votes += stays(job, other, node);
	if (!any->view.active || 2 * votes <= any->view.keepers)
		return why_fail(why,
		    "the rest would lose the quorum, because another node is detached or offline, or a pair lacks its gateway: see gaussha status");
	EACH_RUNNING (resource, job->cib)
		if (!keeps_commits(job, resource, node, why))
			return false;
	return true;
}

/* Returns true if the cluster does not run on the node. */
static bool
has_left(const struct detach *job)
{
	const struct status_database *any = job->status.databases;
	const struct status_node *node = status_lookup_node(any, job->node);

	if (job->is_self || any == NULL)
		return job->is_self && !job->has_corosync;
	return any->view.active && !status_lookup_awaits_reports(any) &&
	       (node == NULL || strcmp(node->presence, "away") == 0);
}

struct driver_step
decide_detach(
    const void *state, const struct driver_attempt *attempt, struct why *why)
{
	const struct detach *job = state;
	const bool is_detached = items_have(job->detached, job->node);
	struct driver_step step =
	    DRIVER_STEP(DRIVER_WAIT, .action = attempt->last.action);

	if (is_detached && has_left(job))
		return driver_done(why,
		    "%s is detached, and may be rebooted or switched off",
		    job->node);
	why_set(why, "%s has not left the cluster yet", job->node);
	if (attempt->last.action == DETACH_STOP_CLUSTER)
		return step;
	/* An interrupted command has stopped only Pacemaker. */
	if (is_detached && job->is_self && !job->has_pacemaker)
		return DRIVER_STEP(DRIVER_ACT, .action = DETACH_STOP_CLUSTER);
	if (!decide_detach_may_go(job, job->node, why)) {
		why_prefix(why, "%s cannot be detached now", job->node);
		step.timeout_ms = attempt->nacts == 0 ? REFUSAL_MS : 0;
		return step;
	}
	EACH_RUNNING (resource, job->cib) {
		const struct status_database *database =
		    find_settled(job, resource->name, why);
		const struct status_node *node =
		    status_lookup_node(database, job->node);
		const struct status_node *primary =
		    status_lookup_primary(database);

		if (primary != NULL && primary == node)
			return (struct driver_step){ DRIVER_ACT,
				DETACH_SWITCH_OVER,
				(unsigned)(resource - job->cib.databases),
				.asks = true };
		why_set(why, "%s has not stopped yet on %s", resource->name,
		    job->node);
		/* With mode=lite the rule does not change. */
		if (is_detached &&
		    (status_lookup_runs(node) ||
			(primary != NULL && !resource->is_lite &&
			    status_lookup_rule_has(
				database->record.rules, job->node))))
			return step;
	}
	return DRIVER_STEP(DRIVER_ACT,
	    .action = is_detached ? DETACH_STOP_CLUSTER : DETACH_STANDBY);
}

/* Returns true if all instances of the database are on other nodes. */
static bool
only_votes(
    const struct status_database *database, const struct status_node *node)
{
	const struct status_node *primary = status_lookup_primary(database);
	int64_t n =
	    database->has.region
		? database->region.nodes
		: 1 + items_count(primary == NULL ? "" : primary->peers);

	EACH_ELEMENT (other, database->nodes)
		n -= status_lookup_is_online(other) && other->has_database;
	return status_lookup_is_online(node) && !node->has_database && n <= 0;
}

struct driver_step
decide_attach(
    const void *state, const struct driver_attempt *attempt, struct why *why)
{
	const struct detach *job = state;
	const bool is_detached = items_have(job->detached, job->node);
	struct driver_step step =
	    DRIVER_STEP(DRIVER_WAIT, .action = attempt->last.action);

	if (!job->is_self && !job->has_pacemaker && !is_managed(job, why))
		return DRIVER_STEP(DRIVER_REFUSE);
	/* The start also waits until a booting node has joined Pacemaker. */
	if (attempt->nacts == 0 &&
	    (is_detached || !job->has_pacemaker || has_left(job)))
		return DRIVER_STEP(DRIVER_ACT, .action = DETACH_START_CLUSTER);
	if (is_detached && job->has_pacemaker)
		return DRIVER_STEP(DRIVER_ACT, .action = DETACH_UNSTANDBY);
	if (!is_managed(job, why))
		return step;
	EACH_RUNNING (resource, job->cib) {
		const struct status_database *database =
		    find_settled(job, resource->name, why);
		const struct status_node *node =
		    status_lookup_node(database, job->node);

		if (database == NULL)
			return step;
		why_set(why, "%s does not stream and count yet on %s",
		    resource->name, job->node);
		step.percent = status_lookup_percent(node);
		if (!status_lookup_is_primary(node) &&
		    !only_votes(database, node) &&
		    !counts(resource, database, node))
			return step;
	}
	return driver_done(why, "%s is attached", job->node);
}

static bool
read_cluster(struct detach *job, struct moment deadline, struct why *why)
{
	struct cib_answer answer;

	keeper_status_free(&job->status);
	(void)inquiry_status("", &job->status, why);
	memset(&job->cib, 0, sizeof(job->cib));
	job->detached[0] = '\0';
	job->has_pacemaker =
	    cib_query("configuration", deadline, &answer, why) &&
	    cib_add(answer.text, answer.size, &job->cib, why);
	if (job->has_pacemaker)
		pacemaker_parse_standby_nodes(
		    answer.text, answer.size, job->detached);
	return job->has_pacemaker;
}

void
detach_print_status(const char *text, struct moment deadline)
{
	static struct detach job;
	static char member[128 * 1024];
	struct json json = json_begin(member, sizeof(member));
	unsigned nattached = 0, nfree = 0;
	struct why why;

	(void)read_cluster(&job, deadline, &why);
	json_open(&json, "maintenance", '{');
	json_open(&json, "nodes", '[');
	EACH_ELEMENT (node,
	    job.status.databases == NULL ? NULL : job.status.databases->nodes) {
		bool is_detached = items_have(job.detached, node->name);
		bool may_go = decide_detach_may_go(&job, node->name, &why);

		nattached += !is_detached;
		nfree += !is_detached && may_go;
		json_open(&json, NULL, '{');
		json_text(&json, "name", node->name);
		json_flag(&json, "detached", is_detached);
		json_flag(&json, "may_go", may_go);
		json_text(&json, "why", may_go ? "" : why.text);
		json_close(&json, '}');
	}
	json_close(&json, ']');
	json_flag(&json, "next_may_go", nfree > 0 && nfree == nattached);
	json_close(&json, '}');
	printf("%.*s,%s}\n", (int)(strrchr(text, '}') - text), text, member);
}

static bool
find_node(struct detach *job, struct why *why)
{
	static struct remote_nodes nodes;
	const char *name = job->arguments->operand;
	const struct remote_node *node;

	if (!remote_read(&nodes))
		return why_fail(why, "this server belongs to no cluster");
	node = name[0] == '\0' ? &nodes.self : remote_find(&nodes, name);
	if (node == NULL)
		return why_fail(why, "the cluster has no node \"%s\"", name);
	job->node = node->name;
	job->is_self = node->is_self;
	return true;
}

static bool
observe(void *state, struct why *why)
{
	const char *const argv[] = { "systemctl", "is-active", "corosync",
		NULL };
	static struct run tool;
	struct detach *job = state;

	if (job->node == NULL && !find_node(job, why))
		return false;
	job->has_corosync = read_cluster(job, moment_in(TOOL_MS), why);
	if (job->has_pacemaker || why_code(why) != WHY_STOPPED)
		return job->has_pacemaker;
	pacemaker_find_stored_standby_nodes(job->detached);
	job->has_corosync = tool_run(argv, &tool, why) || tool.timed_out;
	return true;
}

/* Checks all switchovers before the first one. */
static bool
describe(void *state, struct driver_question *question, struct why *why)
{
	const struct detach *job = state;
	const bool moves = question->step->action == DETACH_SWITCH_OVER;

	EACH_ELEMENT (database, job->status.databases)
		if (moves &&
		    strcmp(status_lookup_primary_name(database), job->node) ==
			0 &&
		    !unlogged_tables_check(database->name, job->node,
			job->arguments->empty_unlogged, NULL, why))
			return false;
	if (question->attempt->nacts == 0)
		output_line_format(stdout,
		    "the cluster will be stopped on %s%s", job->node,
		    moves ? _(", after a switchover") : "");
	return !moves || pooler_check(job->arguments, why);
}

static bool
run_pcs(const struct detach *job, const char *const argv[], struct why *why)
{
	const int64_t ms = job->arguments->timeout_s * 1000 + TOOL_MS;
	static struct run tool;

	return tool_run_into(argv, moment_in(ms), &tool, NULL, 0, why);
}

/* Repeats the start, because the node may still be booting. */
static bool
start_cluster(const struct detach *job, struct why *why)
{
	const unsigned timeout_s = job->arguments->timeout_s;
	const struct moment deadline = driver_deadline(timeout_s * 1000);
	g_autofree char *wait = g_strdup_printf("--wait=%u", timeout_s);
	const char *const argv[] = { "pcs", "cluster", "start", wait,
		job->is_self ? NULL : job->node, NULL };

	while (!run_pcs(job, argv, why))
		if (!driver_again(deadline, RETRY_MS))
			return false;
	return true;
}

static bool
act(void *state, const struct driver_step *step, struct why *why)
{
	struct detach *job = state;
	const struct arguments *arguments = job->arguments;
	struct selection selection;
	bool ok;

	if (step->action == DETACH_STANDBY)
		return run_pcs(
		    job, TEXT_LIST("pcs", "node", "standby", job->node), why);
	if (step->action == DETACH_UNSTANDBY)
		return run_pcs(
		    job, TEXT_LIST("pcs", "node", "unstandby", job->node), why);
	if (step->action == DETACH_START_CLUSTER)
		return start_cluster(job, why);
	if (step->action == DETACH_STOP_CLUSTER) {
		/* Without Pacemaker the mark could no longer be removed. */
		if (job->is_self)
			driver_io.note(UNFINISHED_IS_DONE);
		return run_pcs(job,
		    TEXT_LIST("pcs", "cluster", "stop",
			job->is_self ? NULL : job->node),
		    why);
	}
	/* The keepers would record any new cause as a forced promotion. */
	ok = primary_move_select(job->cib.databases[step->target].name,
		 arguments->to, &selection, why) &&
	     primary_move_switchover(&selection, arguments, "switchover", why);
	selection_close(&selection);
	return ok;
}

static int
drive(struct driver_command command, const struct arguments *arguments)
{
	static struct detach job;

	job.arguments = arguments;
	command.needs_root =
	    _("this changes Pacemaker's configuration: run it as root");
	command.observe = observe;
	command.act = act;
	return driver_run(&command, &job, arguments, true);
}

int
command_detach(const struct arguments *arguments)
{
	const struct driver_command command = { .name = "detach",
		.unfinished = N_(
		    "do not switch the node off yet; repeat the command, or undo it with gaussha attach"),
		.decide = decide_detach,
		.describe = describe };

	return drive(command, arguments);
}

/* With LOCK_NODE the mark is a local file. A node that has just booted must not
 * write to its outdated copy of Pacemaker's configuration. */
int
command_attach(const struct arguments *arguments)
{
	const struct driver_command command = { .name = "attach",
		.lock = LOCK_NODE,
		.unfinished = N_(
		    "the node is not back yet; see gaussha status, and repeat the command"),
		.decide = decide_attach };

	return drive(command, arguments);
}
