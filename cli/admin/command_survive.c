/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/admin/ask_promotion.h"
#include "cli/admin/data_loss.h"
#include "cli/admin/nodelist_cut.h"
#include "cli/admin/power.h"
#include "cli/admin/survive_note.h"
#include "cli/admin/survive_plan.h"
#include "cli/arguments.h"
#include "cli/choice.h"
#include "cli/follow.h"
#include "cli/interrupt.h"
#include "cli/progress.h"
#include "cli/quorum_file.h"
#include "cli/setup/import_apply.h"
#include "cli/status_lookup.h"
#include "cli/subcommand.h"
#include "cli/summary.h"
#include "cli/table.h"
#include "cli/tell.h"
#include "cli/tool.h"
#include "gauss/lsn.h"
#include "lib/run.h"
#include "lib/why.h"
#include "ocf/known_nodes.h"

#define PING_MS 3000
/* Added to the timeout, since Pacemaker itself promotes a node that has all
 * commits some seconds after its database has started. */
#define UNFORCED_MS 20000
#define FORGET_MS   40000

#define UNFINISHED "keep the lost nodes off, and " INTERRUPT_REPEAT

static struct settings running;

static bool
read_nodes(const char *resource, struct survive_plan *ret_plan, struct why *why)
{
	static const char *const argv[] = { "corosync-cmapctl", "nodelist.",
		"runtime.members.", NULL };
	static char unfinished[SURVIVE_NOTE_MAX];
	static struct settings file;
	static struct run tool;
	const struct survive_facts facts = { &running, &file, resource,
		unfinished };

	if (!tool_run(argv, &tool, why))
		return false;
	if (!settings_read(&file)) {
		why_set(why, "%s cannot be read", QUORUM_FILE);
		return false;
	}
	survive_note_read(unfinished);
	settings_of_cmap(tool.output, &running);
	return survive_plan_make(&facts, ret_plan, why);
}

/* Returns false and sets *why if a lost node answers pings.  Such a node is not
 * off, even if the administrator assumes so. */
static bool
answer_no_ping(const struct survive_plan *plan, struct why *why)
{
	static const char *argv[RUNS_MAX][9];
	static struct run pings[RUNS_MAX];
	const struct survive_node *whose[RUNS_MAX];
	size_t n = 0;

	for (unsigned i = 0; i < plan->nnodes; i++)
		for (unsigned j = 0; j < plan->nodes[i].naddresses &&
				     !plan->nodes[i].is_here && n < RUNS_MAX;
		     j++, n++) {
			const char *const args[] = { "ping", "-c", "2", "-i",
				"0.3", "-W", "1", plan->nodes[i].addresses[j],
				NULL };

			memcpy(argv[n], args, sizeof(args));
			pings[n] = (struct run){ .argv = argv[n],
				.deadline =
				    moment_after(moment_now(), PING_MS) };
			whose[n] = &plan->nodes[i];
		}
	(void)run_all(pings, n, NULL);
	for (size_t i = 0; i < n; i++) {
		if (pings[i].exit_status != 0)
			continue;
		why_set(why,
		    "%s answers at %s, so it is not off. Repair the connection to it, or switch it off",
		    whose[i]->name, argv[i][7]);
		return false;
	}
	return true;
}

static unsigned
list_lost(const struct survive_plan *plan, const char *ret_lost[])
{
	unsigned nlost = 0;

	for (unsigned i = 0; i < plan->nnodes; i++)
		if (!plan->nodes[i].is_here)
			ret_lost[nlost++] = plan->nodes[i].name;
	return nlost;
}

/* Returns false and sets *why if a fence device reports that a lost node has
 * power.  A node that has only lost its network may still serve clients. */
static bool
are_off(const struct survive_plan *plan, struct why *why)
{
	const char *lost[SETTINGS_NODES_MAX];
	unsigned nlost = list_lost(plan, lost);
	bool is_on;

	progress_begin(
	    "asking the fence devices whether the lost nodes are off");
	is_on = power_is_on(lost, nlost, why);
	progress_end();
	return !is_on;
}

static bool
is_confirmed(const struct arguments *arguments, const struct survive_plan *plan,
    const struct choice *choice, struct why *why)
{
	const struct json_value *self =
	    json_read_first(choice->database, "nodes");
	char question[WHY_MAX + 64];
	struct summary summary = { 0 };
	struct why owners;
	bool may_lose = data_loss_owners(choice->database, &owners);
	char buf[32];

	while (self != NULL && !status_lookup_is_heard(self))
		self = self->next;
	printf("Lost: %s. The cluster continues with %s alone.\n",
	    plan->lost.text, plan->left.text);
	if (may_lose)
		printf("It may lack the last commits that %s acknowledged:\n",
		    owners.text);
	else
		printf("It should have all commits that were acknowledged:\n");
	data_loss_print(
	    choice->database, status_lookup_name(self, buf), stdout);
	if (plan->is_alone)
		printf(
		    "Until it has a standby, commits are only on its own disk (sync_least=0).\n");
	printf(
	    "A lost node that comes back stays out of the cluster until you add it again.\n");
	(void)fflush(stdout);
	if (arguments->yes)
		return true;
	snprintf(question, sizeof(question),
	    "Are these nodes off permanently: %.400s? Type yes:",
	    plan->lost.text);
	summary_add(
	    &summary, "Action", "remove %s from the cluster", plan->lost.text);
	summary_add(&summary, "Nodes", "the cluster continues with %s",
	    plan->left.text);
	summary_add(&summary, "Clients",
	    "may reach two primaries if a removed node still runs");
	summary_add(&summary, "Data", "%s",
	    may_lose ? "acknowledged commits may be lost"
		     : "no acknowledged commit should be lost");
	summary_add(
	    &summary, "Undo", "none; a node that returns must be added again");
	if (summary_confirm(&summary, question, "yes"))
		return true;
	why_set(why, SUMMARY_DECLINED);
	return false;
}

/* Returns the node with the most WAL of those with a running database, or
 * NULL. */
static const struct json_value *
find_best(const struct json_value *database)
{
	const struct json_value *best = NULL;
	struct lsn most = { 0 }, lsn;

	for (const struct json_value *node = json_read_first(database, "nodes");
	     node != NULL; node = node->next) {
		int64_t term = json_read_number(node, "term");

		if (!status_lookup_is_heard(node) ||
		    !json_read_flag(node, "running") ||
		    !json_read_flag(node, "answered") ||
		    !status_lookup_lsn(node, &lsn))
			continue;
		if (best != NULL &&
		    (term < json_read_number(best, "term") ||
			(term == json_read_number(best, "term") &&
			    lsn_cmp(lsn, most) <= 0)))
			continue;
		best = node;
		most = lsn;
	}
	return best;
}

/* Removes the lost nodes from Pacemaker's list of known nodes.  Otherwise they
 * would return to its configuration, and be fenced, as soon as another node
 * joins.  A lost node that was never fenced even keeps every resource from
 * starting, and a single crm_node --remove may have no effect. */
static bool
forget_lost(const struct survive_plan *plan, struct why *why)
{
	struct moment until = moment_after(moment_now(), FORGET_MS);
	bool ok = true;

	progress_begin_logged("waiting for Pacemaker to forget the lost nodes");
	for (unsigned i = 0; ok && i < plan->nnodes; i++)
		ok = plan->nodes[i].is_here ||
		     known_nodes_forget(plan->nodes[i].name, until, why);
	progress_end();
	return ok;
}

enum stage { STAGE_WAITS, STAGE_SERVES, STAGE_NEEDS_FORCE };

/* Forces a promotion only once the databases of all remaining nodes answer,
 * since a better candidate could still start. */
static enum stage
find_stage(const struct choice *choice, const struct survive_plan *plan)
{
	unsigned nleft = 0, nrunning = 0;
	const struct json_value *best = find_best(choice->database);
	struct why why;
	char buf[32];

	if (status_lookup_primary(choice->database) != NULL)
		return STAGE_SERVES;
	for (unsigned i = 0; i < plan->nnodes; i++)
		nleft += plan->nodes[i].is_here;
	for (const struct json_value *node =
		 json_read_first(choice->database, "nodes");
	     node != NULL; node = node->next)
		nrunning += status_lookup_is_heard(node) &&
			    json_read_flag(node, "answered");
	if (best == NULL || nrunning < nleft ||
	    !json_read_flag(
		json_read_member(choice->database, "view"), "active") ||
	    data_loss_judge(choice->database, status_lookup_name(best, buf),
		&why) != DATA_LOSS_POSSIBLE)
		return STAGE_WAITS;
	return STAGE_NEEDS_FORCE;
}

static bool
await_primary(const struct arguments *arguments,
    const struct survive_plan *plan, struct why *why)
{
	struct moment until = moment_after(
	    moment_now(), (int64_t)arguments->timeout_s * 1000 + UNFORCED_MS);
	enum stage stage = STAGE_WAITS;
	struct choice choice;
	char buf[32];
	bool ok = true;

	printf("The database starts ...\n");
	(void)fflush(stdout);
	progress_begin_logged("waiting for a primary");
	while (stage == STAGE_WAITS && follow_wait(until)) {
		if (!choice_make(arguments->operand, &choice, why))
			continue;
		stage = find_stage(&choice, plan);
		if (stage == STAGE_NEEDS_FORCE)
			ok = ask_promotion(&choice, REQUEST_FORCE,
			    status_lookup_name(find_best(choice.database), buf),
			    "survive", arguments->timeout_s, why);
		choice_drop(&choice);
	}
	progress_end();
	if (stage != STAGE_WAITS)
		return ok;
	why_set(why,
	    "the cluster consists of the remaining nodes, but no database was promoted in time: gaussha status shows why");
	return false;
}

static bool
remove_from_nodelist(const struct survive_plan *plan, struct why *why)
{
	static char before[COROSYNC_CONF_MAX], after[COROSYNC_CONF_MAX];
	const char *lost[SETTINGS_NODES_MAX];
	unsigned nlost = 0;

	for (unsigned i = 0; i < plan->nnodes; i++)
		if (!plan->nodes[i].is_here && plan->nodes[i].is_listed)
			lost[nlost++] = plan->nodes[i].name;
	if (nlost == 0)
		return true;
	if (!quorum_file_read(before, why) ||
	    !nodelist_cut(before, lost, nlost, after, sizeof(after), why) ||
	    !quorum_file_replace(after, why))
		return false;
	printf("# corosync.conf lists only %s; the previous version is %s\n",
	    plan->left.text, QUORUM_FILE_BACKUP);
	return true;
}

static bool
reduce_to_one(struct survive_plan *plan, struct why *why)
{
	struct import_plan *steps = &plan->steps;
	unsigned nsteps = steps->nsteps;

	steps->nsteps = 1;
	if (!import_apply(steps, why) || !remove_from_nodelist(plan, why))
		return false;
	steps->nfirst = 1;
	steps->nsteps = nsteps;
	return import_apply(steps, why) && forget_lost(plan, why);
}

static bool
reduce_cluster(const struct arguments *arguments, struct survive_plan *plan,
    struct why *why)
{
	interrupt_advise("the completed steps remain in effect; " UNFINISHED);
	if (!survive_note_write(plan, why))
		return false;
	if (!(plan->is_alone ? reduce_to_one(plan, why)
			     : import_apply(&plan->steps, why)) ||
	    !await_primary(arguments, plan, why) || !forget_lost(plan, why)) {
		why_prefix(why, UNFINISHED);
		return false;
	}
	return true;
}

static bool
survive(const struct arguments *arguments, const struct choice *choice,
    struct why *why)
{
	const char *taken_out = status_lookup_taken_out(choice->database);
	static struct survive_plan plan;

	/* The rest of the cluster has removed this node and continued without
	 * it, so it may have newer commits. */
	if (taken_out[0] != '\0') {
		why_set(why, "%s", taken_out);
		return false;
	}
	if (!quorum_file_lock(why) || !read_nodes(choice->name, &plan, why))
		return false;
	if (!plan.is_reduced &&
	    json_read_flag(
		json_read_member(choice->database, "view"), "active")) {
		why_set(why,
		    "the remaining nodes are a majority and need no help. To remove a lost node permanently, run gaussha replace or gaussha remove");
		return false;
	}
	interrupt_advise(INTERRUPT_UNCHANGED);
	if (!answer_no_ping(&plan, why) || !are_off(&plan, why) ||
	    !is_confirmed(arguments, &plan, choice, why) ||
	    !reduce_cluster(arguments, &plan, why))
		return false;
	survive_note_remove();
	if (plan.is_alone)
		printf(
		    "Once it has standbys again, run pcs resource update %s sync_least=1\n",
		    choice->name);
	return true;
}

int
command_survive(const struct arguments *arguments)
{
	struct choice choice;
	struct why why;
	bool ok;

	if (geteuid() != 0) {
		why_set(&why, "survive changes the cluster: run it as root");
		return tell_failure(&why);
	}
	if (!choice_make(arguments->operand, &choice, &why)) {
		if (choice_misnomer(arguments->operand) != CHOICE_MISNOMER_NONE)
			why_set(&why,
			    "there is no database \"%.64s\". survive detects the remaining nodes itself: run gaussha survive",
			    arguments->operand);
		return tell_failure(&why);
	}
	ok = survive(arguments, &choice, &why);
	choice_drop(&choice);
	return ok ? 0 : tell_failure(&why);
}
