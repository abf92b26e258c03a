/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/upgrade/decide_upgrade.h"

#include <glib.h>
#include <string.h>

#include "lib/array.h"
#include "lib/text.h"

/*
 * The release number of openGauss 5.0.0. An upgrade from an earlier release
 * needs more steps than the catalog scripts.
 */
#define RELEASE_5_0_0 92848

/*
 * The openGauss releases whose upgrade steps GaussHA knows, ordered by number.
 * The command warns of any other release.
 *
 * Before you add one, read what its gs_upgradectl does besides the scripts, in
 * UpgradeImpl.py of openGauss-OM. Even patch releases add such steps. Implement
 * each of them, or refuse the clusters that need it, as verify_no_mot() does.
 */
static const struct dated_release {
	unsigned number;
	unsigned month; /* YYYYMM of the release's Git tag, not of a build */
} releases[] = {
	{ RELEASE_5_0_0, 202303 }, /* 5.0.0 */
	{ 92854, 202312 },         /* 5.0.1 */
	{ 92861, 202405 },         /* 5.0.2 */
	{ 92862, 202407 },         /* 5.0.3 */
	{ 92913, 202309 },         /* 5.1.0 */
	{ 92926, 202403 },         /* 6.0.0-RC1 */
	{ 92954, 202409 },         /* 6.0.0 */
	{ 92964, 202501 },         /* 6.0.1 */
	{ 92974, 202507 },         /* 6.0.2 */
	{ 93042, 202503 },         /* 7.0.0-RC1 */
};

/*
 * Returns the newest known release whose number is not above this one, or
 * zeros. A number that is not in the table is taken to be a later patch or a
 * successor of the returned release.
 */
static struct dated_release
find_release(unsigned number)
{
	struct dated_release found = { 0 };

	for (size_t i = 0; i < G_N_ELEMENTS(releases); i++)
		if (releases[i].number <= number)
			found = releases[i];
	return found;
}

static bool
is_listed(unsigned number)
{
	return find_release(number).number == number;
}

static bool
leads_to_earlier_release(unsigned from, unsigned to)
{
	return is_listed(to) &&
	       find_release(to).month < find_release(from).month;
}

bool
decide_upgrade_is_known(struct upgrade_state step, struct why *why)
{
	if (is_listed(step.from) && is_listed(step.to) &&
	    !leads_to_earlier_release(step.from, step.to))
		return true;
	return why_fail(why,
	    "GaussHA does not know what the step from %u to %u needs besides the catalog scripts.",
	    step.from, step.to);
}

unsigned
decide_upgrade_programs(const struct upgrade_report *report)
{
	return report->installed != 0 ? report->installed : report->working;
}

bool
decide_upgrade_may_unpack(struct upgrade_state state,
    const struct upgrade_report *report, struct why *why)
{
	if (state.phase != UPGRADE_NONE && report->staged != 0)
		return why_fail(why,
		    "an upgrade has begun with the archive of %s: end it first, with %s",
		    report->staged_release, upgrade_state_command(state));
	if (state.phase == UPGRADE_NONE && decide_upgrade_programs(report) == 0)
		return why_fail(why,
		    "the installed release is unknown, because it has no version.cfg and its server does not answer: start the database on this node first");
	return true;
}

bool
decide_upgrade_accepts(struct upgrade_state state,
    const struct upgrade_report *report, struct why *why)
{
	if (report->staged == 0)
		return why_fail(why,
		    "the archive has no version.cfg with the number of its release: use one that openGauss has published");
	if (state.phase != UPGRADE_NONE && report->staged != state.to)
		return why_fail(why,
		    "the archive has the number %u, but the upgrade in progress leads to %u: use the same archive as on the other nodes",
		    report->staged, state.to);
	if (report->staged < decide_upgrade_programs(report))
		return why_fail(why,
		    "the archive has %s (%u), but %s (%u) is installed, and openGauss cannot be downgraded: use a later release",
		    report->staged_release, report->staged, report->release,
		    decide_upgrade_programs(report));
	if (state.phase == UPGRADE_NONE &&
	    leads_to_earlier_release(
		decide_upgrade_programs(report), report->staged))
		return why_fail(why,
		    "the archive has %s, which was published before the installed %s and lacks some of its changes: openGauss supports only a step to a release that was published later",
		    report->staged_release, report->release);
	return true;
}

static bool
is_supported(const struct upgrade_facts *facts, struct why *why)
{
	if (facts->is_lite)
		return why_fail(why,
		    "an upgrade changes a setting of openGauss, which mode=lite forbids: set mode=full first");
	if (facts->has_regions)
		return why_fail(why,
		    "a database in two regions cannot be upgraded: remove the second region first, and add it again afterwards");
	if (facts->shares_programs)
		return why_fail(why,
		    "another database uses the same programs: first give each database its own copy, with the parameter gausshome");
	return true;
}

static bool
fits_phase(const struct upgrade_facts *facts,
    const struct upgrade_request *request, struct why *why)
{
	enum upgrade_phase phase = facts->state.phase;
	enum upgrade_goal goal = request->goal;

	if (phase == UPGRADE_NONE)
		return goal != GOAL_APPLY || is_supported(facts, why);
	if (phase == UPGRADE_INVALID)
		return why_fail(why,
		    "the resource's parameter upgrade was changed by hand, and is invalid: restore the value that Pacemaker's log shows");
	if (request->catalog != 0 && request->catalog != facts->state.from)
		return why_fail(why,
		    "the upgrade in progress has begun from %u: leave out --from",
		    facts->state.from);
	if (goal == GOAL_UNDO && phase == UPGRADE_COMMITTED)
		return why_fail(why,
		    "the upgrade is committed, and cannot be undone: finish it with gaussha upgrade --commit");
	if (goal != GOAL_UNDO &&
	    (phase == UPGRADE_REVERTING || phase == UPGRADE_UNDONE))
		return why_fail(why,
		    "the upgrade is being undone: finish that first, with gaussha upgrade --undo");
	if (goal == GOAL_COMMIT && phase != UPGRADE_APPLIED &&
	    phase != UPGRADE_COMMITTED)
		return why_fail(why,
		    "the upgrade is not complete: run gaussha upgrade --apply first");
	return true;
}

/*
 * Returns false and sets *why if a server has used the new data formats
 * although this phase of the upgrade keeps the old ones. That happens after a
 * reload with upgrade_mode=0, which commits the upgrade in that server.
 */
static bool
has_old_formats(const struct upgrade_facts *facts, struct why *why)
{
	if (!upgrade_state_keeps_old_formats(facts->state))
		return true;
	EACH_OF (node, facts->nodes, facts->nnodes)
		if (node->report.working > facts->state.from ||
		    node->report.had_new_formats)
			return why_fail(why,
			    "the server on %s has used the new formats already, as after setting upgrade_mode or starting it by hand, so the old programs may not read the data: run gaussha upgrade --apply, then --commit",
			    node->name);
	return true;
}

static bool
is_allowed(const struct upgrade_facts *facts,
    const struct upgrade_request *request, struct why *why)
{
	if (facts->busy_node != NULL && !request->has_acted)
		return why_fail(why,
		    "another gaussha command runs on %s: wait until it ends",
		    facts->busy_node);
	if (facts->is_in_maintenance)
		return why_fail(why,
		    "Pacemaker is in maintenance mode: run pcs property set maintenance-mode=false first");
	return fits_phase(facts, request, why) &&
	       (request->goal != GOAL_UNDO || has_old_formats(facts, why));
}

/*
 * Returns true if the nodes are ready for the next step. Only --apply needs all
 * nodes. A commit or an undo must work without a lost node, because nodes
 * cannot be replaced during an upgrade. If that node returns, its resource
 * agent brings it to the current phase.
 */
static bool
is_ready(const struct upgrade_facts *facts,
    const struct upgrade_request *request, struct why *why)
{
	bool needs_all = request->goal == GOAL_APPLY;

	EACH_OF (node, facts->nodes, facts->nnodes) {
		bool is_silent = node->silence.text[0] != '\0';
		bool runs = node->is_streaming || node == facts->primary;

		if (runs ? node->report.working != 0
			 : !needs_all && (is_silent || request->has_waited))
			continue;
		if (is_silent)
			return why_fail(why, "the upgrade needs %s, but %s",
			    node->name, node->silence.text);
		return why_fail(
		    why, "the database on %s is not ready", node->name);
	}
	if (facts->primary == NULL)
		return why_fail(why, "there is no primary");
	return facts->unrest.text[0] == '\0' ||
	       (!needs_all && request->has_waited) ||
	       why_fail(why, "%s", facts->unrest.text);
}

/*
 * Returns true if every node has unpacked an archive. If needs_later is set, an
 * archive of the running release does not count, because such an archive is
 * useful only for --from.
 */
static bool
have_archives(const struct upgrade_facts *facts, unsigned number,
    bool needs_later, struct why *why)
{
	char names[WHY_MAX / 2] = "";
	unsigned nlacking = 0;

	EACH_OF (node, facts->nodes, facts->nnodes)
		if (node->report.staged == 0 ||
		    (needs_later &&
			node->report.staged == node->report.working))
			(void)TEXT_APPEND(names, "%s%s",
			    nlacking++ > 0 ? ", " : "", node->name);
	if (nlacking == 1)
		return why_fail(why,
		    "%s lacks the new release: run gaussha upgrade --archive FILE there",
		    names);
	if (nlacking > 1)
		return why_fail(why,
		    "%s lack the new release: run gaussha upgrade --archive FILE on each of them",
		    names);
	EACH_OF (node, facts->nodes, facts->nnodes)
		if (node->report.staged != number)
			return why_fail(why,
			    "%s has the archive of %s (%u) instead of %u: run gaussha upgrade --archive with the same file on every node",
			    node->name, node->report.staged_release,
			    node->report.staged, number);
	return true;
}

static bool
run_one_release(const struct upgrade_facts *facts, struct why *why)
{
	unsigned number = facts->primary->report.working;

	EACH_OF (node, facts->nodes, facts->nnodes) {
		if (strcmp(node->report.mode, "0") != 0)
			return why_fail(why,
			    "upgrade_mode is %s on %s: finish the upgrade that another tool has begun",
			    node->report.mode, node->name);
		if (node->report.working != number ||
		    decide_upgrade_programs(&node->report) != number)
			return why_fail(why,
			    "%s has the programs %u and runs %u, but the primary runs %u: install one release on all nodes, and run gaussha restart --all",
			    node->name, decide_upgrade_programs(&node->report),
			    node->report.working, number);
	}
	return true;
}

static bool
all_have_own_archive(const struct upgrade_facts *facts)
{
	EACH_OF (node, facts->nodes, facts->nnodes)
		if (node->report.staged != node->report.working)
			return false;
	return true;
}

static struct upgrade_step
open_upgrade(
    const struct upgrade_facts *facts, unsigned catalog, struct why *why)
{
	const struct upgrade_report *report = &facts->primary->report;
	struct upgrade_step step = { .action = ACTION_REFUSE,
		.next = {
		    report->working, report->staged, UPGRADE_PREPARING } };

	if (!run_one_release(facts, why) ||
	    !have_archives(facts, report->staged,
		catalog == 0 && !all_have_own_archive(facts), why) ||
	    !decide_upgrade_accepts(facts->state, report, why))
		return step;
	if (catalog != 0)
		step.next = (struct upgrade_state){ catalog, report->staged,
			UPGRADE_REPAIRING };
	if (catalog != 0 && report->staged != report->working)
		why_set(why,
		    "--from brings the catalog up to the installed %s: run gaussha upgrade --archive with that release on every node",
		    report->release);
	else if (catalog >= report->working)
		why_set(why,
		    "--from takes the number of an earlier release than the installed %u: see line 2 of the former programs' version.cfg",
		    report->working);
	else if (step.next.from == step.next.to)
		why_set(why,
		    "the archive has the installed release, %s: use a later one, or --from if only the catalog is old",
		    report->release);
	else if (step.next.from < RELEASE_5_0_0)
		why_set(why,
		    "%u is a release before 5.0: upgrade it to 5.0 with openGauss's own tools first",
		    step.next.from);
	else
		step.action = ACTION_BEGIN;
	return step;
}

/*
 * Handles --commit or --undo when no upgrade is in progress, so that repeating
 * either command succeeds. An undo keeps the unpacked archive and a commit
 * removes it, which shows which of the two has run.
 */
static struct upgrade_step
end_without_upgrade(
    const struct upgrade_facts *facts, enum upgrade_goal goal, struct why *why)
{
	const struct upgrade_report *report = &facts->primary->report;
	bool is_staged = report->staged > report->working;
	bool holds = is_staged == (goal == GOAL_UNDO);

	if (holds)
		why_set(why,
		    "No upgrade is open, and the database runs openGauss %s.",
		    report->release);
	else if (is_staged)
		why_set(why,
		    "no upgrade has begun: run gaussha upgrade --apply first");
	else
		why_set(why,
		    "no upgrade is open, and a committed one cannot be undone");
	return (struct upgrade_step){ .action =
					  holds ? ACTION_DONE : ACTION_REFUSE };
}

static struct upgrade_step
make_step(const struct upgrade_facts *facts, enum upgrade_action action,
    enum upgrade_phase next)
{
	return (struct upgrade_step){ action, facts->primary,
		{ facts->state.from, facts->state.to, next } };
}

static bool
needs_mode(struct upgrade_state state, const struct upgrade_report *report)
{
	return strcmp(report->mode, upgrade_state_mode(state)) != 0;
}

static bool
needs_restart(struct upgrade_state state, const struct upgrade_report *report)
{
	if (!upgrade_state_needs_new_programs(state))
		return report->installed == state.to;
	return (upgrade_state_keeps_old_formats(state)
		       ? report->installed
		       : report->working) != state.to;
}

static const struct upgrade_node *
find_standby(const struct upgrade_facts *facts,
    bool (*needs)(struct upgrade_state, const struct upgrade_report *))
{
	EACH_OF (node, facts->nodes, facts->nnodes)
		if (node != facts->primary && node->report.working != 0 &&
		    needs(facts->state, &node->report))
			return node;
	return NULL;
}

/*
 * Finds the next node that needs a change of upgrade_mode or a restart. Returns
 * false if all servers run as the phase requires. The primary gets upgrade_mode
 * first, because it copies its settings to the standbys. It is restarted last,
 * so that there is only one switchover.
 */
static bool
align_nodes(const struct upgrade_facts *facts, struct upgrade_step *step,
    struct why *why)
{
	const struct upgrade_node *primary = facts->primary;

	step->action = ACTION_SET_MODE;
	step->node = needs_mode(facts->state, &primary->report)
			 ? primary
			 : find_standby(facts, needs_mode);
	if (step->node != NULL)
		return true;
	step->action = ACTION_RESTART;
	step->node = find_standby(facts, needs_restart);
	if (step->node != NULL)
		return true;
	step->node = primary;
	if (facts->no_successor.text[0] != '\0') {
		step->action = ACTION_WAIT;
		why_set(why,
		    "no standby can take over yet, which the restart of %s needs: %.300s; pcs resource restart does it with an outage",
		    primary->name, facts->no_successor.text);
	}
	return needs_restart(facts->state, &primary->report);
}

static enum upgrade_action
close_upgrade(const struct upgrade_facts *facts, struct why *why)
{
	EACH_OF (node, facts->nodes, facts->nnodes)
		if (node->report.working == 0) {
			why_set(why,
			    "The upgrade is %s, and %s follows at its next start. When that node is back or removed, run %s again to tidy up.",
			    facts->state.phase == UPGRADE_UNDONE
				? _("undone")
				: _("committed"),
			    node->name, upgrade_state_command(facts->state));
			return ACTION_DONE;
		}
	return ACTION_FINISH;
}

static struct upgrade_step
leave_phase(
    const struct upgrade_facts *facts, enum upgrade_goal goal, struct why *why)
{
	switch (facts->state.phase) {
	case UPGRADE_PREPARING:
		return make_step(facts, ACTION_RUN_SCRIPTS, UPGRADE_SWITCHING);
	case UPGRADE_SWITCHING:
		return make_step(facts, ACTION_ADVANCE, UPGRADE_COMPLETING);
	case UPGRADE_COMPLETING:
		return goal == GOAL_UNDO
			   ? make_step(facts, ACTION_BEGIN, UPGRADE_UNDOING)
			   : make_step(
				 facts, ACTION_RUN_SCRIPTS, UPGRADE_APPLIED);
	case UPGRADE_APPLIED:
		if (goal != GOAL_APPLY)
			return make_step(facts, ACTION_BEGIN,
			    goal == GOAL_UNDO ? UPGRADE_UNDOING
					      : UPGRADE_COMMITTED);
		why_set(why,
		    "All nodes run openGauss %s. Test your applications, then run gaussha upgrade --commit, or --undo to go back.",
		    facts->primary->report.release);
		return make_step(facts, ACTION_DONE, UPGRADE_APPLIED);
	case UPGRADE_UNDOING:
		return goal == GOAL_UNDO
			   ? make_step(
				 facts, ACTION_RUN_SCRIPTS, UPGRADE_REVERTING)
			   : make_step(facts, ACTION_BEGIN, UPGRADE_COMPLETING);
	case UPGRADE_REVERTING:
		return make_step(facts, ACTION_RUN_SCRIPTS, UPGRADE_UNDONE);
	case UPGRADE_REPAIRING:
		return make_step(facts,
		    goal == GOAL_UNDO ? ACTION_ADVANCE : ACTION_RUN_SCRIPTS,
		    UPGRADE_COMMITTED);
	case UPGRADE_COMMITTED:
	case UPGRADE_UNDONE:
	case UPGRADE_NONE:
	case UPGRADE_INVALID:
		break;
	}
	return make_step(facts, close_upgrade(facts, why), UPGRADE_NONE);
}

struct upgrade_step
decide_upgrade(const struct upgrade_facts *facts,
    const struct upgrade_request *request, struct why *why)
{
	enum upgrade_phase phase = facts->state.phase;
	enum upgrade_goal goal = request->goal;
	struct upgrade_step step = { .action = ACTION_REFUSE,
		.next = facts->state };

	if (!is_allowed(facts, request, why))
		return step;
	/* An undo in these phases needs no running server, because the new
	 * programs may be the reason why none runs. */
	if (goal == GOAL_UNDO &&
	    (phase == UPGRADE_PREPARING || phase == UPGRADE_SWITCHING))
		return make_step(facts, ACTION_BEGIN, UPGRADE_REVERTING);
	if (!is_ready(facts, request, why))
		return make_step(facts, ACTION_WAIT, phase);
	if (phase == UPGRADE_NONE)
		return goal == GOAL_APPLY
			   ? open_upgrade(facts, request->catalog, why)
			   : end_without_upgrade(facts, goal, why);
	if (goal == GOAL_APPLY && upgrade_state_is_open(facts->state) &&
	    !have_archives(facts, facts->state.to, false, why))
		return step;
	return align_nodes(facts, &step, why) ? step
					      : leave_phase(facts, goal, why);
}

const char *
decide_upgrade_interruption(const struct upgrade_facts *facts)
{
	unsigned nrunning = 0;

	EACH_OF (node, facts->nodes, facts->nnodes)
		nrunning += node->report.working != 0;
	if (facts->no_successor.text[0] != '\0')
		return _(
		    "OUTAGE if the primary must restart: no standby can take over");
	if (nrunning < facts->nnodes)
		return _(
		    "reconnect once; with a node down, WRITES MAY STOP during each restart");
	return _("reconnect once, and may wait for the scripts' locks");
}
