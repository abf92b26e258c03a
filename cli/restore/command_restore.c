/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The order of the steps makes every interruption safe. Until the parameter
 * "restored" is set, the other nodes' data is valid, and the cluster can be
 * started with it. From then on, only the restored data is started.
 */
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "cli/admin/switch_over.h"
#include "cli/arguments.h"
#include "cli/files.h"
#include "cli/follow.h"
#include "cli/interrupt.h"
#include "cli/output.h"
#include "cli/pacemaker_state.h"
#include "cli/progress.h"
#include "cli/restore/restore_observe.h"
#include "cli/restore/restore_recovery.h"
#include "cli/restore/restore_result.h"
#include "cli/selection.h"
#include "cli/status_lookup.h"
#include "cli/subcommand.h"
#include "cli/summary.h"
#include "cli/tool.h"
#include "gauss/files/kept_copy.h"
#include "gauss/owner.h"
#include "lib/run.h"

/*
 * Once the cluster starts the restored data, the command follows its promotion
 * and the rebuilds of the other nodes.
 */

#define ATTRIBUTE_MS 5000

static struct moment
after_s(unsigned seconds)
{
	return moment_after(moment_now(), (int64_t)seconds * 1000);
}

/* Returns true if there is a primary, or this node has become it. */
static bool
promote(const struct restore *restore, const struct selection *selection,
    unsigned timeout_s, struct why *why)
{
	const struct status_record *record = &selection->database->record;
	const char *last = record->primary.name;
	const struct status_node *self =
	    status_lookup_node(selection->database, restore->node);

	if (status_lookup_primary(selection->database) != NULL)
		return true;
	if (!decide_restore_may_force(restore->mark.term,
		(uint64_t)record->term, strcmp(last, restore->node) == 0))
		why_set(why,
		    "there is no primary, and %s was the primary after the restore: see gaussha status",
		    last);
	else if (self == NULL || !status_lookup_answers(self))
		why_set(why, "the restored database does not answer");
	else
		return switch_primary(selection, REQUEST_FORCE, restore->node,
		    "restore", timeout_s, why);
	return false;
}

/* Forces the promotion of this node unless there is a primary. Returns false
 * and sets *why after the timeout. */
static bool
restore_follow_promotion(
    const struct restore *restore, unsigned timeout_s, struct why *why)
{
	struct moment until = after_s(timeout_s);
	struct selection selection;
	struct why reason;
	bool ok = false;

	progress_begin_logged("waiting for the restored database to start");
	do {
		if (!selection_open(restore->resource.name, &selection, why))
			continue;
		ok = promote(restore, &selection, timeout_s, why);
		selection_close(&selection);
	} while (!ok && follow_wait(until));
	progress_end();
	if (!ok && pacemaker_find_exit_reason(
		       restore->resource.name, restore->node, &reason))
		why_set(why, "the restored database does not run: %.400s",
		    reason.text);
	return ok;
}

enum copy { COPY_UNKNOWN, COPY_KEPT, COPY_IMPOSSIBLE };

/* Reads the node's attribute, which may be from an earlier restore. */
static enum copy
find_copy(const struct restore *restore, const char *node,
    char ret_path[ATTRIBUTE_MAX])
{
	char path[KEPT_DIRECTORY_MAX], name[ATTRIBUTE_MAX];
	const char *stamp, *theirs;

	kept_directory_name(
	    restore->present.datadir, restore->mark.time_s, path);
	snprintf(name, sizeof(name), KEPT_DIRECTORY_ATTRIBUTE,
	    restore->resource.name);
	if (!pacemaker_get_attribute(
		node, name, ret_path, moment_after(moment_now(), ATTRIBUTE_MS)))
		return COPY_UNKNOWN;
	stamp = strrchr(path, '.');
	theirs = strrchr(ret_path, '.');
	if (theirs == NULL || stamp == NULL || strcmp(theirs, stamp) != 0)
		return COPY_UNKNOWN;
	return strncmp(ret_path, KEPT_DIRECTORY_NOT,
		   strlen(KEPT_DIRECTORY_NOT)) == 0
		   ? COPY_IMPOSSIBLE
		   : COPY_KEPT;
}

enum progress {
	PROGRESS_WAITS,
	PROGRESS_BUILDS,
	PROGRESS_HELD, /* the remaining nodes wait for an administrator */
	PROGRESS_DONE,
};

/* Nodes on which Pacemaker has not started the database are not waited for. */
static enum progress
find_progress(const struct restore *restore,
    const struct status_database *database, int *ret_percent,
    struct why *ret_why)
{
	const struct status_record *record = &database->record;
	const char *primary = record->primary.name;
	enum progress progress = PROGRESS_DONE;
	char buf[32], path[ATTRIBUTE_MAX];

	for (const struct status_node *node = database->nodes; node != NULL;
	     node = node->next) {
		const char *name = status_lookup_name(node, buf);

		if (!status_lookup_is_online(node) || !node->has_database ||
		    strcmp(name, primary) == 0 || node->receiving)
			continue;
		if (node->building) {
			why_set(ret_why, "%s is being rebuilt", name);
			*ret_percent = status_lookup_percent(node);
			return PROGRESS_BUILDS;
		}
		if (!node->wants_build ||
		    find_copy(restore, name, path) != COPY_IMPOSSIBLE) {
			why_set(ret_why, "%s does not stream yet", name);
			progress = PROGRESS_WAITS;
		} else if (progress == PROGRESS_DONE) {
			why_set(ret_why,
			    "%s cannot keep its former data, and waits: save the data if you need it, and run gaussha rebuild %s",
			    name, name);
			progress = PROGRESS_HELD;
		}
	}
	return progress;
}

static void
print_kept(const struct restore *restore, const struct status_node *node)
{
	char path[KEPT_DIRECTORY_MAX], value[ATTRIBUTE_MAX], buf[32];
	const char *name = status_lookup_name(node, buf);
	const bool runs = node->running && status_lookup_is_online(node);

	switch (find_copy(restore, name, value)) {
	case COPY_UNKNOWN:
		kept_directory_name(
		    restore->present.datadir, restore->mark.time_s, path);
		printf(
		    "%s: %sif there is room, its former data is kept in %s\n",
		    name, runs ? "" : "is rebuilt later; ", path);
		break;
	case COPY_KEPT:
		output_line_format(
		    stdout, "%s: its former data is in %s", name, value);
		break;
	case COPY_IMPOSSIBLE:
		printf(
		    "%s: its former data could not be kept; its log says why\n",
		    name);
		break;
	}
}

static void
print_all_kept(const struct restore *restore)
{
	struct selection selection;
	struct why why;
	char buf[32];

	if (!selection_open(restore->resource.name, &selection, &why))
		return;
	for (const struct status_node *node = selection.database->nodes;
	     node != NULL; node = node->next)
		if (strcmp(status_lookup_name(node, buf), restore->node) != 0)
			print_kept(restore, node);
	selection_close(&selection);
}

/* Waits until the online nodes stream, and prints where each has kept its data.
 * Returns false and sets *why if no rebuild runs for timeout_s before that,
 * or if a node cannot keep its data and waits for gaussha rebuild. */
static bool
restore_follow_rebuilds(
    const struct restore *restore, unsigned timeout_s, struct why *why)
{
	struct moment begun = moment_now(), until = after_s(timeout_s);
	enum progress progress = PROGRESS_WAITS;
	struct why printed = { "" };
	struct selection selection;

	progress_begin_logged("waiting for the standbys");
	do {
		int percent = 0;

		if (!selection_open(restore->resource.name, &selection, why))
			continue;
		progress =
		    find_progress(restore, selection.database, &percent, why);
		progress_update(why->text, percent);
		selection_close(&selection);
		if (progress == PROGRESS_BUILDS)
			until = after_s(timeout_s);
		if (progress < PROGRESS_HELD &&
		    strcmp(printed.text, why->text) != 0)
			follow_print_progress(begun, why);
		printed = *why;
	} while (progress < PROGRESS_HELD && follow_wait(until));
	progress_end();
	print_all_kept(restore);
	if (progress == PROGRESS_HELD)
		why_prefix(why, "the database is restored");
	else if (progress != PROGRESS_DONE)
		why_prefix(why,
		    "the database is restored, and the rebuilds continue by themselves");
	return progress == PROGRESS_DONE;
}

/* A shutdown writes all dirty pages. */
#define STOP_WAIT "--wait=1800"
#define STEP_MS   1860000

static bool
run_step(const char *const argv[], struct why *why)
{
	static struct run tool;

	(void)fflush(stdout);
	return tool_run_into(
	    argv, moment_after(moment_now(), STEP_MS), &tool, NULL, 0, why);
}

static const char *
clone_of(const struct restore *restore)
{
	const struct cib_database *resource = &restore->resource;

	return resource->clone[0] != '\0' ? resource->clone : resource->name;
}

static bool
stop_everywhere(const struct restore *restore, struct why *why)
{
	const char *const argv[] = { "pcs", "resource", "disable",
		clone_of(restore), STOP_WAIT, NULL };
	bool ok;

	printf("Stopping %s on all nodes\n", restore->resource.name);
	progress_begin_logged(
	    "waiting for all nodes to write their data and stop");
	ok = run_step(argv, why);
	progress_end();
	return ok;
}

/* Pacemaker does not retry a start that has failed with the former data. A
 * cleanup would disturb a primary that already serves the restored data. */
static bool
start_everywhere(const struct restore *restore, struct why *why)
{
	const char *const cleanup[] = { "crm_resource", "--cleanup",
		"--resource", restore->resource.name, NULL };
	const char *const enable[] = { "pcs", "resource", "enable",
		clone_of(restore), NULL };

	return restore->has_primary ||
	       (run_step(cleanup, why) && run_step(enable, why));
}

static bool
supersede_others(const struct restore *restore, struct why *why)
{
	char value[16];
	const char *const argv[] = { "crm_resource", "--resource",
		restore->resource.name, "--set-parameter", "restored",
		"--parameter-value", value, NULL };

	snprintf(value, sizeof(value), "%u", restore->mark.time_s);
	return run_step(argv, why);
}

/* An interrupted command may have renamed the directory already. */
static bool
keep_present(const struct restore *restore, struct why *why)
{
	const struct instance *present = &restore->present;
	char path[KEPT_DIRECTORY_MAX];
	struct why flaw;

	if (restore->facts.is_in_place)
		return true;
	kept_directory_name(present->datadir, restore->mark.time_s, path);
	if (owner_file_exists(present, present->datadir)) {
		if (!kept_directory_move(present, path, why))
			return false;
		output_line_format(stdout, "%s: its former data is in %s",
		    restore->node, path);
	}
	if (!kept_copy_isolate_all(present, &flaw))
		output_line_format(
		    stdout, "A kept copy is not isolated yet: %s", flaw.text);
	return true;
}

/* Observes again, because the recovery and the question may take hours. */
static bool
may_still_begin(
    const struct arguments *arguments, struct restore *restore, struct why *why)
{
	why_set(why, "%s", "the directory has changed meanwhile");
	return restore_observe(
		   arguments->database, arguments->operand, restore, why) &&
	       decide_restore(&restore->facts, why) == RESTORE_BEGINS;
}

static bool
write_mark(struct restore *restore, struct why *why)
{
	restore->mark.time_s = decide_restore_time((unsigned)time(NULL),
	    restore->resource.restored_s, restore->mark.time_s);
	restore->mark.term = restore->term;
	strcpy(restore->mark.origin, restore->origin);
	return restore_mark_write(&restore->restored, &restore->mark, why);
}

static bool
replace_data(
    const struct arguments *arguments, struct restore *restore, struct why *why)
{
	static struct restore stopped;

	interrupt_advise(
	    "the database may be stopped on all nodes; " INTERRUPT_REPEAT);
	/* The term is final only after the stop. */
	if (!stop_everywhere(restore, why) ||
	    !may_still_begin(arguments, &stopped, why) ||
	    !restore_recovery_finish(&stopped, why) ||
	    !write_mark(&stopped, why) || !keep_present(&stopped, why)) {
		why_prefix(why,
		    "nothing is restored yet; run the command again, or pcs resource enable %s to keep the present data",
		    clone_of(restore));
		return false;
	}
	restore->mark = stopped.mark;
	restore->has_primary = false;
	if (supersede_others(restore, why) &&
	    (restore->facts.is_in_place ||
		kept_directory_move(
		    &restore->restored, restore->present.datadir, why)))
		return true;
	why_prefix(why, "the database is stopped; run the command again");
	return false;
}

static void
print_plan(const struct restore *restore)
{
	printf(
	    "%s will be stopped on all nodes, and %s becomes the primary with that data.\n"
	    "All later commits are lost, also those that clients make until the stop.\n"
	    "The other nodes keep their data in a copy, and are rebuilt from %s.\n",
	    restore->resource.name, restore->node, restore->node);
	(void)fflush(stdout);
}

/* last_commit: its time, or "" if it is not known. */
static bool
is_confirmed(const struct restore *restore, const char *last_commit,
    bool is_short, struct why *why)
{
	struct summary summary = { 0 };

	char question[NODE_NAME_MAX + 128];

	print_plan(restore);
	snprintf(question, sizeof(question),
	    "Restore %s on all nodes? Type the name of this node, %s:",
	    restore->resource.name, restore->node);
	summary_add(&summary, "Action", "replace %s with %s",
	    restore->resource.name, restore->restored.datadir);
	summary_add(&summary, "Nodes",
	    "%s becomes the primary, and the others copy its data",
	    restore->node);
	summary_add(&summary, "Clients",
	    "are disconnected; writes may wait until a standby has its copy");
	summary_add(&summary, "Data", "%sall commits after %s are lost",
	    is_short ? "the target was missed; " : "",
	    last_commit[0] != '\0' ? last_commit : "those in that directory");
	summary_add(&summary, "Undo", "restore the copy %s.before-TIME, %s",
	    restore->present.datadir,
	    restore->facts.is_in_place ? "if another node can keep one"
				       : "which this node keeps");
	if (summary_confirm(&summary, question, restore->node))
		return true;
	return why_fail(why,
	    "not confirmed: nothing was done to the cluster" SUMMARY_YES_HINT);
}

/* Shows how far the recovery has come. was_asked: before the recovery, which is
 * enough unless the archive has added to the data. */
static bool
is_accepted(const struct arguments *arguments, const struct restore *restore,
    bool was_asked, struct why *why)
{
	static struct restore_result result;
	bool is_short;

	if (!restore_result_observe(restore, &result, why))
		return false;
	restore_result_print(&result);
	is_short = !decide_restore_reached(&result.facts, why);
	if (is_short) {
		const struct why missed = *why;

		if (arguments->yes)
			return why_fail(why,
			    "the cluster is unchanged: %.200s: complete the archive and restore the backup again, or run the command without --yes to use this data anyway",
			    missed.text);
		output_line_format(
		    stdout, "THE TARGET WAS NOT REACHED: %s.", missed.text);
	}
	if (arguments->yes)
		print_plan(restore);
	return arguments->yes || (was_asked && !result.facts.has_conf) ||
	       is_confirmed(restore, result.log.last_commit, is_short, why);
}

static bool
leave_unchanged(struct why *why)
{
	why_prefix(why, "the cluster is unchanged");
	return false;
}

/* Returns true if the directory is recovered, and may replace the data. */
static bool
recover(
    const struct arguments *arguments, struct restore *restore, struct why *why)
{
	const bool asks_first =
	    decide_restore_asks_first(&restore->facts, arguments->yes);

	if (restore_recovery_examine(&restore->restored, why) ==
	    RECOVERY_REFUSED)
		return false;
	interrupt_advise(
	    "the cluster is unchanged; type the same command again to finish it");
	if (asks_first) {
		output_line_format(stdout,
		    "%s is no backup: its own data will be recovered.",
		    restore->restored.datadir);
		if (!is_confirmed(restore, "", false, why))
			return false;
	}
	if (!restore_recovery_run(restore, why))
		return leave_unchanged(why);
	if (!is_accepted(arguments, restore, asks_first, why))
		return false;
	/* The administrator may have opened the directory to read it. */
	return (may_still_begin(arguments, restore, why) &&
		   restore_recovery_run(restore, why)) ||
	       leave_unchanged(why);
}

static bool
begin_restore(
    const struct arguments *arguments, struct restore *restore, struct why *why)
{
	switch (decide_restore(&restore->facts, why)) {
	case RESTORE_REFUSED:
		break;
	case RESTORE_CONTINUES:
		printf(
		    "%s has replaced the data already: finishing that restore\n",
		    restore->restored.datadir);
		return true;
	case RESTORE_BEGINS:
		return recover(arguments, restore, why) &&
		       replace_data(arguments, restore, why);
	}
	return false;
}

int
command_restore(const struct arguments *arguments)
{
	static struct restore restore;
	struct why why;

	if (geteuid() != 0) {
		why_set(&why, "restore changes the cluster: run it as root");
		return output_failure(&why);
	}
	interrupt_advise(INTERRUPT_RESUME);
	if (!file_try_lock("restore.lock", "restore", &why) ||
	    !restore_observe(
		arguments->database, arguments->operand, &restore, &why) ||
	    !begin_restore(arguments, &restore, &why))
		return output_failure(&why);
	if (!start_everywhere(&restore, &why) ||
	    !restore_follow_promotion(&restore, arguments->timeout_s, &why)) {
		why_prefix(&why, "not finished; run the command again");
		return output_failure(&why);
	}
	interrupt_advise(
	    "the database is restored, and the standbys continue to copy it: see gaussha status");
	if (!restore_follow_rebuilds(&restore, arguments->timeout_s, &why))
		return output_failure(&why);
	printf("%s is restored. Make a new base backup now.\n",
	    restore.resource.name);
	return 0;
}
