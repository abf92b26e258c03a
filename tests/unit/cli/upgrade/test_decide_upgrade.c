/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/upgrade/decide_upgrade.h"

#include <stdio.h>
#include <string.h>

#include "cli/check/findings.h"
#include "cli/upgrade/upgrade_check.h"
#include "tests/unit/check.h"

#define OLD 92862
#define NEW 92974

static struct upgrade_facts facts;
static struct upgrade_request request;
static struct upgrade_node *const n3 = &facts.nodes[2];
static struct why why;

static void
set_up(void)
{
	static const char *const names[] = { "n1", "n2", "n3" };

	facts = (struct upgrade_facts){ .nnodes = 3, .primary = facts.nodes };
	request = (struct upgrade_request){ 0 };
	for (unsigned i = 0; i < 3; i++)
		facts.nodes[i] = (struct upgrade_node){ .name = names[i],
			.is_streaming = true,
			.report = {
			    OLD, NEW, OLD, "0", "5.0.3", "6.0.2", false } };
}

/* Does to a node what the agent and the server would. */
static void
change_node(struct upgrade_node *node, enum upgrade_action action)
{
	struct upgrade_report *report = &node->report;

	strcpy(report->mode, upgrade_state_mode(facts.state));
	if (action == ACTION_RESTART) {
		report->installed =
		    upgrade_state_needs_new_programs(facts.state) ? NEW : OLD;
		if (node == facts.primary)
			facts.primary = &facts.nodes[node == facts.nodes];
	}
	report->working = upgrade_state_keeps_old_formats(facts.state)
			      ? OLD
			      : report->installed;
}

/* Returns the steps: Begin, Mode, Restart, Scripts, Advance, Finish, Done or
 * Wait; or the reason for a refusal. */
static const char *
run_at_most(enum upgrade_goal goal, unsigned nsteps)
{
	static char trace[256];
	char *end = trace;

	request.goal = goal;
	while (nsteps-- > 0) {
		struct upgrade_step step =
		    decide_upgrade(&facts, &request, &why);
		char letter = "-WBMRSAFD"[step.action];

		if (step.action == ACTION_REFUSE)
			return why.text;
		*end++ = letter;
		if (letter == 'M' || letter == 'R') {
			*end++ = step.node->name[1];
			change_node(
			    &facts.nodes[step.node - facts.nodes], step.action);
		} else if (letter != 'D') {
			facts.state = step.next;
		}
		if (strchr("WFD", letter) != NULL)
			break;
	}
	*end = '\0';
	return trace;
}

static const char *
run_to(enum upgrade_goal goal)
{
	return run_at_most(goal, 100);
}

static void
lose_n3(void)
{
	*n3 = (struct upgrade_node){ .name = "n3", .silence = { "it is off" } };
}

static void
the_primary_gets_the_mode_first_and_restarts_last(void)
{
	CHECK_STR(run_to(GOAL_APPLY), "BM1M2M3SR2R3R1ASD");
	CHECK_STR(run_to(GOAL_APPLY), "D");
	CHECK_STR(run_to(GOAL_UNDO), "BSR1R3R2SM1M2M3F");
	CHECK_STR(run_to(GOAL_UNDO), "D");
	CHECK_STR(run_to(GOAL_APPLY), "BM1M2M3SR2R3R1ASD");
	CHECK_STR(run_to(GOAL_COMMIT), "BM2M1M3F");
	CHECK_STR(run_to(GOAL_COMMIT), "D");
	CHECK_HAS(run_to(GOAL_UNDO), "cannot be undone");
}

static void
an_incomplete_upgrade_can_be_undone_but_not_committed(void)
{
	for (unsigned nsteps = 1; nsteps < 10; nsteps++) {
		set_up();
		(void)run_at_most(GOAL_APPLY, nsteps);
		CHECK_HAS(run_to(GOAL_COMMIT), "not complete");
		(void)run_to(GOAL_UNDO);
		CHECK_EQ(facts.state.phase, UPGRADE_NONE);
		for (unsigned i = 0; i < 3; i++) {
			CHECK_EQ(facts.nodes[i].report.installed, OLD);
			CHECK_STR(facts.nodes[i].report.mode, "0");
		}
	}
}

static void
an_undo_turns_back_only_before_the_restarts(void)
{
	(void)run_to(GOAL_APPLY);
	CHECK_STR(run_at_most(GOAL_UNDO, 1), "B");
	CHECK_STR(run_to(GOAL_APPLY), "BSD");
	CHECK_STR(run_at_most(GOAL_UNDO, 2), "BS");
	CHECK_HAS(run_to(GOAL_APPLY), "being undone");
}

static void
a_lost_node_stops_the_upgrade_but_not_the_undo(void)
{
	(void)run_at_most(GOAL_APPLY, 6);
	lose_n3();
	CHECK_STR(run_to(GOAL_APPLY), "W");
	CHECK_HAS(why.text, "needs n3, but it is off");
	CHECK_HAS(decide_upgrade_interruption(&facts), "WRITES MAY STOP");
	CHECK_STR(run_to(GOAL_UNDO), "BR2SM1M2D");
	CHECK_EQ(facts.state.phase, UPGRADE_UNDONE);
	facts.nnodes = 2;
	CHECK_STR(run_to(GOAL_UNDO), "F");
}

static void
a_silent_node_whose_server_streams_prevents_the_commit(void)
{
	(void)run_to(GOAL_APPLY);
	lose_n3();
	n3->is_streaming = request.has_waited = true;
	CHECK_STR(run_to(GOAL_COMMIT), "W");
	n3->is_streaming = false;
	CHECK_STR(run_to(GOAL_COMMIT), "BM2M1D");
}

static void
the_primary_does_not_restart_without_a_successor(void)
{
	why_set(&facts.no_successor, "n2 is behind");
	CHECK_STR(run_to(GOAL_APPLY), "BM1M2M3SR2R3W");
	CHECK_HAS(decide_upgrade_interruption(&facts), "OUTAGE");
}

static void
new_formats_prevent_the_undo(void)
{
	(void)run_to(GOAL_APPLY);
	n3->report.working = NEW;
	CHECK_HAS(run_to(GOAL_UNDO), "n3 has used the new formats");
	n3->report.working = OLD;
	n3->report.had_new_formats = true;
	CHECK_HAS(run_to(GOAL_UNDO), "n3 has used the new formats");
}

static void
a_repair_restarts_nothing(void)
{
	request.catalog = OLD;
	CHECK_HAS(run_to(GOAL_APPLY), "up to the installed");
	for (unsigned i = 0; i < 3; i++)
		facts.nodes[i].report.installed =
		    facts.nodes[i].report.working = NEW;
	request.catalog = NEW;
	CHECK_HAS(run_to(GOAL_APPLY), "an earlier release");
	request.catalog = 92605;
	CHECK_HAS(run_to(GOAL_APPLY), "before 5.0");
	request.catalog = OLD;
	CHECK_STR(run_to(GOAL_APPLY), "BM1M2M3SM1M2M3F");
}

static void
an_unsuitable_cluster_is_refused(void)
{
	n3->report.staged = 0;
	CHECK_HAS(run_to(GOAL_APPLY), "n3 lacks the new release");
	n3->report.staged = NEW + 1;
	CHECK_HAS(run_to(GOAL_APPLY), "the same file");
	n3->report.installed = NEW;
	CHECK_HAS(run_to(GOAL_APPLY), "install one release");
	strcpy(n3->report.mode, "2");
	CHECK_HAS(run_to(GOAL_APPLY), "another tool");
	facts.shares_programs = true;
	CHECK_HAS(run_to(GOAL_APPLY), "the same programs");
	facts.has_regions = true;
	CHECK_HAS(run_to(GOAL_APPLY), "two regions");
	facts.is_lite = true;
	CHECK_HAS(run_to(GOAL_APPLY), "mode=lite");
	facts.is_in_maintenance = true;
	CHECK_HAS(run_to(GOAL_APPLY), "maintenance mode");
	facts.busy_node = "n2";
	CHECK_HAS(run_to(GOAL_APPLY), "runs on n2");
	CHECK_EQ(facts.state.phase, UPGRADE_NONE);
}

static void
all_nodes_without_a_new_release_are_named(void)
{
	facts.nodes[1].report.staged = n3->report.staged = 0;
	CHECK_HAS(run_to(GOAL_APPLY), "n2, n3 lack the new release");
	facts.nodes[0].report.staged = OLD;
	CHECK_HAS(run_to(GOAL_APPLY), "n1, n2, n3 lack the new release");
	facts.nodes[1].report.staged = n3->report.staged = OLD;
	CHECK_HAS(run_to(GOAL_APPLY), "has the installed release");
}

static void
an_unsuitable_archive_is_refused(void)
{
	const struct upgrade_state open = { OLD, NEW, UPGRADE_SWITCHING };
	struct upgrade_report *report = &n3->report;

	CHECK(decide_upgrade_may_unpack(facts.state, report, &why));
	CHECK(!decide_upgrade_may_unpack(open, report, &why));
	report->staged = NEW + 1;
	CHECK(!decide_upgrade_accepts(open, report, &why));
	report->staged = OLD - 1;
	CHECK(!decide_upgrade_accepts(facts.state, report, &why));
	CHECK_HAS(why.text, "cannot be downgraded");
	report->staged = 0;
	CHECK(decide_upgrade_may_unpack(open, report, &why));
	CHECK(!decide_upgrade_accepts(facts.state, report, &why));
	CHECK_HAS(why.text, "no version.cfg");
}

static void
the_objects_of_a_bootstrap_file_are_listed(void)
{
	g_autoptr(GString) names = g_string_new("");
	char bki[] = "create pg_type 1247 bootstrap\n"
		     "insert OID = 16 ( bool 11 )\n"
		     "insert OID = 17 ( zh_CN.utf8 11 )\n"
		     "create pg_operator 2617\n"
		     "insert OID = 15 ( plus 11 )\n"
		     "declare unique index one 2661 on pg_cast\n"
		     "declare index two 2662 on pg_cast\n";

	upgrade_check_list_objects(bki, names);
	CHECK_STR(names->str, "pg_type bool pg_operator one two ");
}

static const char *
judge_step(unsigned from, unsigned to)
{
	set_up();
	for (unsigned i = 0; i < facts.nnodes; i++)
		facts.nodes[i].report =
		    (struct upgrade_report){ .installed = from,
			    .staged = to,
			    .working = from,
			    .mode = "0" };
	return strcmp(run_at_most(GOAL_APPLY, 1), "B") == 0 &&
		       decide_upgrade_is_known(facts.state, &why)
		   ? "known"
		   : why.text;
}

static void
a_step_is_known_refused_or_warned_of(void)
{
	CHECK_STR(judge_step(OLD, NEW), "known");
	CHECK_STR(judge_step(92964, 93042), "known");
	CHECK_HAS(judge_step(NEW, 93042), "was published before");
	CHECK_HAS(judge_step(NEW + 5, 93042), "was published before");
	CHECK_HAS(judge_step(OLD, 92913), "was published before");
	CHECK_HAS(judge_step(NEW, NEW + 5), "does not know");
	CHECK_HAS(judge_step(NEW, 93060), "does not know");
	CHECK_HAS(judge_step(OLD + 4, NEW), "does not know");
}

static void
a_server_with_an_old_number_is_reported(void)
{
	static const struct upgrade_report reports[] = {
		{ .installed = NEW, .working = NEW, .mode = "0" },
		{ .installed = NEW },
		{ .working = OLD, .mode = "0" },
		{ .installed = NEW, .working = OLD, .mode = "0" },
		{ .installed = NEW, .working = 92964, .mode = "0" },
		{ .installed = NEW, .working = OLD, .mode = "2" },
	};
	static struct findings found;

	for (size_t i = 0; i < sizeof(reports) / sizeof(reports[0]); i++)
		decide_upgrade_formats(&reports[i], "db", &found);
	CHECK_EQ(found.n, 3);
	CHECK_EQ(findings_count(&found, SEVERITY_FAULT), 2);
	CHECK_HAS(
	    found.list[0].remedy, "gaussha restart db --all   # then REINDEX");
	CHECK_LACKS(found.list[1].remedy, "REINDEX");
	CHECK_HAS(found.list[2].what.text, "another tool");
}

CHECK_CASES_WITH(set_up, NULL, a_step_is_known_refused_or_warned_of,
    a_server_with_an_old_number_is_reported,
    the_primary_gets_the_mode_first_and_restarts_last,
    an_incomplete_upgrade_can_be_undone_but_not_committed,
    an_undo_turns_back_only_before_the_restarts,
    a_lost_node_stops_the_upgrade_but_not_the_undo,
    a_silent_node_whose_server_streams_prevents_the_commit,
    the_primary_does_not_restart_without_a_successor,
    new_formats_prevent_the_undo, a_repair_restarts_nothing,
    all_nodes_without_a_new_release_are_named, an_unsuitable_cluster_is_refused,
    an_unsuitable_archive_is_refused,
    the_objects_of_a_bootstrap_file_are_listed)
