/* SPDX-License-Identifier: GPL-2.0-or-later */
/* gaussha upgrade, interrupted at every step on three simulated nodes. */
#include "cli/admin/command_restart.h"
#include "cli/admin/unlogged_tables.h"
#include "cli/arguments.h"
#include "cli/cluster/pacemaker_state.h"
#include "cli/subcommand.h"
#include "cli/upgrade/upgrade_cluster.h"
#include "cli/upgrade/upgrade_node.h"
#include "tests/unit/mocked/walk_run.h"

#define OLD    92862
#define NEW    92974
#define NNODES 3

enum catalog { CATALOG_OLD, CATALOG_PREPARED, CATALOG_NEW };

static struct host {
	struct upgrade_state state;
	struct node {
		struct upgrade_report report;
		bool is_down;
	} nodes[NNODES];
	unsigned primary;
	enum catalog catalogs[2]; /* of two databases */
	bool ignores_parameter, has_scheduled_backups;
} cluster, *host;

static struct arguments arguments;

/* Does what the agent does before it starts a server. */
static void
start_server(struct host *on, struct node *node)
{
	struct upgrade_report *report = &node->report;

	if (on->state.phase != UPGRADE_NONE)
		report->installed =
		    upgrade_state_needs_new_programs(on->state) ? NEW : OLD;
	report->working = upgrade_state_keeps_old_formats(on->state)
			      ? OLD
			      : report->installed;
	strcpy(report->mode, upgrade_state_mode(on->state));
	node->is_down = false;
}

bool
upgrade_cluster_observe(
    const char *database, struct upgrade_cluster *seen, struct why *why)
{
	static const char *const names[] = { "n1", "n2", "n3" };
	struct upgrade_facts *facts = &seen->facts;

	(void)database, (void)why;
	strcpy(seen->resource.name, "db");
	*facts = (struct upgrade_facts){ .state = host->state,
		.has_scheduled_backups = host->has_scheduled_backups,
		.nnodes = NNODES,
		.primary = &facts->nodes[host->primary] };
	for (unsigned i = 0; i < NNODES; i++) {
		facts->nodes[i] = (struct upgrade_node){ .name = names[i],
			.is_streaming = !host->nodes[i].is_down,
			.report = host->nodes[i].report };
		if (host->nodes[i].is_down)
			facts->nodes[i].report.working = 0;
	}
	return true;
}

static void
check_programs(unsigned number)
{
	for (unsigned i = 0; i < NNODES; i++)
		CHECK_EQ(host->nodes[i].report.installed, number);
}

/* In the phase "applied" they are only tried. */
static bool
run_scripts(enum upgrade_phase phase, struct why *why)
{
	bool is_first =
	    phase == UPGRADE_PREPARING || phase == UPGRADE_REVERTING;
	enum catalog goal = CATALOG_NEW;

	if (phase == UPGRADE_PREPARING || phase == UPGRADE_UNDOING)
		goal = CATALOG_PREPARED;
	else if (phase == UPGRADE_REVERTING)
		goal = CATALOG_OLD;
	check_programs(is_first ? OLD : NEW);
	CHECK_STR(host->nodes[host->primary].report.mode,
	    upgrade_state_mode(host->state));
	host->catalogs[0] = goal;
	if (!walk_point(why))
		return false;
	host->catalogs[1] = goal;
	return true;
}

bool
upgrade_cluster_run(struct upgrade_cluster *seen,
    const struct upgrade_node *node, const char *task,
    struct upgrade_state state, struct why *why)
{
	struct upgrade_report *report;

	if (strcmp(task, UPGRADE_TASK_VERIFY) == 0)
		return true;
	CHECK(IS_MEM(&state, &host->state, sizeof(state)));
	if (strcmp(task, UPGRADE_TASK_SCRIPTS) == 0)
		return IS_EQ(node - seen->facts.nodes, host->primary) &&
		       run_scripts(state.phase, why);
	if (strcmp(task, UPGRADE_TASK_MODE) == 0) {
		report = &host->nodes[node - seen->facts.nodes].report;
		strcpy(report->mode, upgrade_state_mode(state));
		if (strcmp(report->mode, "0") == 0)
			report->working = report->installed;
		return true;
	}
	for (unsigned i = 0; i < NNODES && state.phase == UPGRADE_COMMITTED;
	     i++) {
		host->nodes[i].report.staged = 0;
		if (!walk_point(why))
			return false;
	}
	return true;
}

bool
command_restart_run(
    const struct arguments *restart, const char *what, struct why *why)
{
	unsigned i;

	(void)what;
	if (restart->dry_run)
		return true;
	i = (unsigned)(restart->node[1] - '1');
	if (i == host->primary)
		host->primary = (i + 1) % NNODES;
	host->nodes[i].is_down = true;
	if (!walk_point(why))
		return false;
	start_server(host, &host->nodes[i]);
	return true;
}

static bool
simulate(struct why *why)
{
	char value[UPGRADE_STATE_MAX] = "";

	(void)why;
	(void)sscanf(line,
	    "crm_resource --resource db --set-parameter upgrade --parameter-value %31s",
	    value);
	if (!host->ignores_parameter)
		host->state = upgrade_state_parse(value);
	return value[0] != '\0' || has("--delete-parameter upgrade");
}

bool
pacemaker_await_idle(int64_t timeout_ms, struct why *why)
{
	(void)timeout_ms, (void)why;
	return true;
}

bool
pacemaker_await_no_failure(const char *node, struct why *why)
{
	(void)node, (void)why;
	return true;
}

bool
unlogged_tables_check(const char *resource, const char *primary,
    bool is_accepted, bool *ret_has_rows, struct why *why)
{
	(void)resource, (void)primary, (void)is_accepted, (void)why;
	if (ret_has_rows != NULL)
		*ret_has_rows = false;
	return true;
}

static int
type(void *shared)
{
	host = shared;
	return command_upgrade(&arguments);
}

static void
tick(void *shared)
{
	struct host *on = shared;

	for (unsigned i = 0; i < NNODES; i++)
		if (on->nodes[i].is_down)
			start_server(on, &on->nodes[i]);
}

/* The command runs on n1.  Its power cut moves the primary away. */
static void
boot(void *shared)
{
	struct host *on = shared;

	tick(on);
	on->nodes[0].is_down = true;
	if (on->primary == 0)
		on->primary = 1;
}

static void
check(void *shared)
{
	const struct host *on = shared;
	unsigned ndown = 0;

	for (unsigned i = 0; i < NNODES; i++) {
		ndown += on->nodes[i].is_down;
		if (on->nodes[i].report.installed == OLD)
			CHECK(on->catalogs[0] != CATALOG_NEW &&
			      on->catalogs[1] != CATALOG_NEW);
	}
	CHECK_LE(ndown, 1);
	CHECK(!on->nodes[on->primary].is_down);
}

/* Any node may be the primary, and one may still be starting. */
static bool
is_same(const void *shared, const void *expected)
{
	struct host one = *(const struct host *)shared;

	tick(&one);
	one.primary = ((const struct host *)expected)->primary;
	return IS_MEM(&one, expected, sizeof(one));
}

static const struct walk walk = { &cluster, sizeof(cluster), type, "yes\n",
	boot, tick, check, .is_same = is_same };

static void
choose(enum upgrade_goal goal)
{
	arguments.apply = goal == GOAL_APPLY;
	arguments.commit = goal == GOAL_COMMIT;
	arguments.undo = goal == GOAL_UNDO;
}

static void
set_up(void)
{
	arguments = (struct arguments){ .operand = "",
		.archive = "",
		.sha256 = "",
		.from = "",
		.timeout_s = 60 };
	for (unsigned i = 0; i < NNODES; i++)
		cluster.nodes[i].report = (struct upgrade_report){ OLD, NEW,
			OLD, "0", "", "", false };
	choose(GOAL_APPLY);
}

static void
check_result(enum upgrade_phase phase, unsigned programs, unsigned formats)
{
	enum catalog catalog = programs == NEW ? CATALOG_NEW : CATALOG_OLD;

	CHECK_EQ(cluster.state.phase, phase);
	CHECK(IS_EQ(cluster.catalogs[0], catalog) &&
	      IS_EQ(cluster.catalogs[1], catalog));
	for (unsigned i = 0; i < NNODES; i++)
		CHECK(IS_EQ(cluster.nodes[i].report.installed, programs) &&
		      IS_EQ(cluster.nodes[i].report.working, formats));
}

static void
an_upgrade_is_applied(void)
{
	CHECK_GT(walk_all(&walk), 20);
	CHECK_HAS(walk_said, "Test your applications");
	check_result(UPGRADE_APPLIED, NEW, OLD);
}

static void
an_upgrade_is_committed(void)
{
	CHECK_EQ(walk_once(&walk), 0);
	choose(GOAL_COMMIT);
	CHECK_GT(walk_all(&walk), 10);
	CHECK_HAS(walk_said, "The upgrade is final");
	CHECK_HAS(walk_said, "make a new base backup");
	check_result(UPGRADE_NONE, NEW, NEW);
}

static void
no_backup_is_advised_if_one_is_scheduled(void)
{
	cluster.has_scheduled_backups = true;
	CHECK_EQ(walk_once(&walk), 0);
	choose(GOAL_COMMIT);
	CHECK_EQ(walk_once(&walk), 0);
	CHECK_HAS(walk_said, "A new backup follows by itself");
	CHECK_LACKS(walk_said, "make a new base backup");
}

static void
an_upgrade_is_undone(void)
{
	CHECK_EQ(walk_once(&walk), 0);
	choose(GOAL_UNDO);
	CHECK_GT(walk_all(&walk), 20);
	CHECK_HAS(walk_said, "Trying the rollback");
	CHECK_HAS(walk_said, "The upgrade is undone");
	check_result(UPGRADE_NONE, OLD, OLD);
}

static void
an_interrupted_upgrade_can_be_undone(void)
{
	const struct host start = cluster;
	unsigned point = 0;

	for (; walk_strike(&walk, WALK_POWER_CUT, point); point++) {
		choose(GOAL_UNDO);
		CHECK_EQ(walk_once(&walk), 0);
		check_result(UPGRADE_NONE, OLD, OLD);
		cluster = start;
		choose(GOAL_APPLY);
	}
	CHECK_GT(point, 20);
}

static void
a_plan_or_a_declined_question_changes_nothing(void)
{
	struct walk declining = walk;

	declining.input = "no\n";
	CHECK_EQ(walk_once(&declining), 1);
	CHECK_HAS(walk_said, "not confirmed");
	arguments.apply = false;
	CHECK_EQ(walk_once(&walk), 0);
	CHECK_HAS(walk_said, "Add --apply to upgrade");
	cluster.nodes[2].report.staged = 0;
	CHECK_EQ(walk_once(&walk), 1);
	CHECK_HAS(walk_said, "openGauss on n3:");
	CHECK_HAS(walk_said, "n3 lacks the new release");
	check_result(UPGRADE_NONE, OLD, OLD);
}

static void
a_phase_that_is_not_stored_ends_the_command(void)
{
	cluster.ignores_parameter = true;
	CHECK_EQ(walk_once(&walk), 1);
	CHECK_HAS(walk_said, "has had no effect");
}

CHECK_CASES_WITH(set_up, NULL, an_upgrade_is_applied, an_upgrade_is_committed,
    no_backup_is_advised_if_one_is_scheduled, an_upgrade_is_undone,
    an_interrupted_upgrade_can_be_undone,
    a_plan_or_a_declined_question_changes_nothing,
    a_phase_that_is_not_stored_ends_the_command)
