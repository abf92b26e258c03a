/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * gaussha restore - recovers a backup beside the running cluster, and then
 * replaces the data of all nodes with it. decide_restore.h has the steps.
 */
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "cli/arguments.h"
#include "cli/backup/backup_owner.h"
#include "cli/driver.h"
#include "cli/follow.h"
#include "cli/restore/restore_follow.h"
#include "cli/restore/restore_observe.h"
#include "cli/restore/restore_proof.h"
#include "cli/restore/restore_recovery.h"
#include "cli/restore/restore_result.h"
#include "cli/restore/restore_tablespaces.h"
#include "cli/restore/restore_time.h"
#include "cli/restore/restore_unpack.h"
#include "cli/subcommand.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "cli/tool.h"
#include "gauss/files/kept_copy.h"
#include "gauss/owner.h"
#include "gauss/wal/wal_files.h"
#include "lib/phrase.h"
#include "lib/run.h"
#include "lib/shell_words.h"

struct restore_state {
	struct restore_order order;
	struct restore restore;
	struct restore_progress progress;
	struct restore_result result;
	enum restore_action last; /* that this attempt has begun */
	bool was_asked;           /* before the recovery */
	struct moment promoted;
};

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

	language_print(
	    stdout, "Stopping %s on all nodes\n", restore->resource.name);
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

	return restore->primary[0] != '\0' ||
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
	struct why problem;

	if (restore->facts.is_in_place)
		return true;
	kept_directory_name(present->datadir, restore->mark.time_s, path);
	if (owner_file_exists(present, present->datadir)) {
		if (!kept_directory_move(present, path, why))
			return false;
		output_line_format(stdout, "%s: its former data is in %s",
		    restore->node, path);
	}
	if (!kept_copy_isolate_all(present, &problem))
		output_line_format(stdout,
		    "A kept copy is not isolated yet: %s", problem.text);
	return true;
}

static bool
write_mark(struct restore *restore, struct why *why)
{
	restore->mark.time_s = decide_restore_time((unsigned)time(NULL),
	    restore->resource.restored_s, restore->mark.time_s);
	restore->mark.term = restore->term;
	strcpy(restore->mark.origin, restore->origin);
	/* The cluster is stopped, but the keepers may not have seen it yet. */
	restore->primary[0] = '\0';
	return restore_mark_write(&restore->restored, &restore->mark, why);
}

/* Without this note, only later backups lead to the times after the restore.
 * A drill with another cluster's backups leaves no note there. */
static void
note_target(const struct restore_state *state)
{
	const struct restore_result *result = &state->result;
	char archive[PATH_MAX];
	struct why why;

	if (result->log.target_s == 0 ||
	    state->progress.missed.text[0] != '\0' ||
	    !wal_archived_directory(result->target.command, archive))
		return;
	if (!backup_owner_is_here(&state->restore.present, archive, &why))
		output_line_format(stdout,
		    "This restore is not noted in the archive: %s", why.text);
	else
		(void)wal_archived_note_target(&state->restore.present, archive,
		    state->restore.mark.time_s, result->log.target_s);
}

static bool
act(void *context, const struct driver_step *step, struct why *why)
{
	struct restore_state *state = context;
	struct restore *restore = &state->restore;

	state->last = step->action;
	switch (state->last) {
	case RESTORE_DISCARD:
		output_line_format(stdout, "Deleting the earlier attempt in %s",
		    restore->restored.datadir);
		return restore_unpack_discard(restore, why);
	case RESTORE_UNPACK:
		return restore_unpack(restore, why);
	case RESTORE_RECOVER:
	case RESTORE_ACCEPT:
		return restore_recovery_run(restore, why);
	case RESTORE_STOP:
		return stop_everywhere(restore, why);
	case RESTORE_MARK:
		return restore_recovery_finish(restore, why) &&
		       write_mark(restore, why);
	case RESTORE_KEEP:
		return keep_present(restore, why);
	case RESTORE_SUPERSEDE:
		return supersede_others(restore, why);
	case RESTORE_MOVE:
		return restore->facts.is_in_place ||
		       (restore_tablespaces_make_way(restore, why) &&
			   kept_directory_move(&restore->restored,
			       restore->present.datadir, why));
	case RESTORE_START:
		return restore_tablespaces_install(restore, why) &&
		       start_everywhere(restore, why) &&
		       restore_unpack_retire(&restore->present, why);
	case RESTORE_PROMOTE:
		if (!restore_follow_promotion(restore, why))
			return false;
		state->promoted = moment_now();
		note_target(state);
		break;
	case RESTORE_REPORT:
		if (state->progress.rebuilds == REBUILDS_DONE)
			follow_print_progress(
			    state->promoted, &state->progress.awaited);
		restore_follow_print_kept(restore);
		break;
	case RESTORE_NOTHING:
		break;
	}
	return true;
}

static bool
observe_recovery(struct restore_state *state, struct why *why)
{
	struct restore_progress *progress = &state->progress;
	const struct restore *restore = &state->restore;

	progress->recovery =
	    restore_recovery_examine(&restore->restored, &progress->refusal);
	if (!restore_result_observe(restore, &state->result, why))
		return false;
	progress->has_failed = progress->recovery == RECOVERY_START &&
			       state->result.log.error[0] != '\0';
	(void)decide_restore_reached(&state->result.facts, &progress->missed);
	return true;
}

/* The backups' storage may hang, so it is not read once the result is accepted.
 * The term is final only after the stop. */
static bool
observe(void *context, struct why *why)
{
	struct restore_state *state = context;
	struct restore_progress *progress = &state->progress;
	struct restore *restore = &state->restore;
	const struct restore_facts *facts = &restore->facts;
	struct why reason;

	if (state->last >= RESTORE_PROMOTE) {
		restore_follow_rebuilds(restore, progress);
		return true;
	}
	if (!restore_observe(&state->order, restore, why)) {
		if (state->last == RESTORE_STOP)
			why_prefix(why, "%s", progress->way_back.text);
		return false;
	}
	if (state->last >= RESTORE_ACCEPT ||
	    decide_restore(facts, &reason) != RESTORE_BEGINS)
		return true;
	*progress = (struct restore_progress){ 0 };
	why_set(&progress->way_back,
	    "nothing is restored yet; run the command again, or pcs resource enable %s to keep the present data",
	    clone_of(restore));
	if (facts->has_time && state->last < RESTORE_UNPACK &&
	    !restore_source_find(restore, &restore->source, &reason))
		progress->no_backup = reason;
	return (facts->has_time && !facts->is_unpacked) ||
	       observe_recovery(state, why);
}

static struct driver_step
decide(
    const void *context, const struct driver_attempt *attempt, struct why *why)
{
	const struct restore_state *state = context;

	return decide_restore_step(
	    &state->restore.facts, &state->progress, attempt, why);
}

static void
print_plan(const struct restore *restore)
{
	language_line(stdout,
	    "%s will be stopped on all nodes, and %s becomes the primary with that data.",
	    restore->resource.name, restore->node);
	language_line(stdout,
	    "All later commits are lost, also those that clients make until the stop.");
	language_line(stdout,
	    "The other nodes keep their data in a copy, and are rebuilt from %s.",
	    restore->node);
	(void)fflush(stdout);
}

static void
fill_question(
    const struct restore_state *state, struct driver_question *question)
{
	const struct restore *restore = &state->restore;
	const char *last_commit = state->result.log.last_commit;
	struct summary *summary = &question->summary;

	phrase_set(question->text, sizeof(question->text),
	    "Restore %s on all nodes? Type the name of this node, %s:",
	    restore->resource.name, restore->node);
	question->word = restore->node;
	why_set(&question->declined,
	    "not confirmed: nothing was done to the cluster" SUMMARY_YES_HINT);
	summary_add(summary, "Action", "replace %s with %s",
	    restore->resource.name, restore->restored.datadir);
	summary_add(summary, "Nodes",
	    "%s becomes the primary, and the others copy its data",
	    restore->node);
	summary_add(summary, "Clients",
	    "are disconnected; writes may wait until a standby has its copy");
	if (last_commit[0] == '\0')
		summary_add(summary, "Data",
		    "all commits after those in that directory are lost");
	else if (state->progress.missed.text[0] != '\0')
		summary_add(summary, "Data",
		    "the target was missed; all commits after %s are lost",
		    last_commit);
	else
		summary_add(summary, "Data", "all commits after %s are lost",
		    last_commit);
	if (restore->facts.is_in_place)
		summary_add(summary, "Undo",
		    "restore the copy %s.before-TIME, if another node can keep one",
		    restore->present.datadir);
	else
		summary_add(summary, "Undo",
		    "restore the copy %s.before-TIME, which this node keeps",
		    restore->present.datadir);
}

/* Shows how far the recovery has come. A question before the recovery is
 * enough, unless the archive has added to the data. */
static bool
describe_result(const struct restore_state *state,
    const struct driver_attempt *attempt, struct driver_question *question,
    struct why *why)
{
	const struct restore *restore = &state->restore;
	const char *missed = state->progress.missed.text;
	char quoted[SHELL_WORDS_PATH_MAX];

	/* An interrupted attempt may have removed the recovery's files. */
	if (state->result.facts.has_conf || !restore->facts.has_time)
		restore_result_print(&state->result);
	if (missed[0] != '\0' && !attempt->asks)
		return why_fail(why,
		    "the cluster is unchanged: %.200s: complete the archive and restore the backup again, or run the command without --yes to use this data anyway",
		    missed);
	if (missed[0] != '\0')
		language_line(
		    stdout, "THE TARGET WAS NOT REACHED: %s.", missed);
	if (state->was_asked && !state->result.facts.has_conf)
		return true;
	shell_words_path(restore->restored.datadir, quoted);
	if (attempt->asks && !restore->facts.is_in_place)
		language_line(stdout,
		    "To check the rows before you answer, run gaussha copy open %s",
		    quoted);
	print_plan(restore);
	fill_question(state, question);
	return true;
}

static bool
describe(void *context, const struct driver_attempt *attempt,
    const struct driver_step *step, struct driver_question *question,
    struct why *why)
{
	struct restore_state *state = context;
	const struct restore *restore = &state->restore;
	const struct restore_order *order = &state->order;
	char time[RESTORE_TIME_TEXT_MAX], age[RESTORE_TIME_TEXT_MAX];

	if (step->action == RESTORE_ACCEPT)
		return describe_result(state, attempt, question, why);
	if (order->has_time && attempt->nacts == 0)
		language_line(stdout, "Restoring %s to %s, which is %s ago",
		    restore->resource.name,
		    restore_time_text(order->time, time),
		    restore_time_age(order->now_s - order->time.tv_sec, age));
	if (step->action == RESTORE_START)
		language_line(stdout,
		    "%s has replaced the data already: finishing that restore",
		    restore->restored.datadir);
	if (!step->asks)
		return true;
	language_line(stdout,
	    "%s is no backup: its own data will be recovered.",
	    restore->restored.datadir);
	print_plan(restore);
	fill_question(state, question);
	state->was_asked = true;
	return true;
}

static const struct driver_command restore_command = {
	.name = "restore",
	.needs_root = "restore changes the cluster: run it as root",
	.observe = observe,
	.decide = decide,
	.describe = describe,
	.act = act,
};

/* A command with a relative time cannot be repeated, so the administrator must
 * see which time it means. */
static bool
parse_time(const struct arguments *arguments, struct restore_order *order,
    struct why *why)
{
	char text[RESTORE_TIME_TEXT_MAX];
	struct timespec now;

	clock_gettime(CLOCK_REALTIME, &now);
	order->now_s = now.tv_sec;
	if (arguments->end == NULL) {
		/* A trial takes even a backup that has ended in this second. */
		order->time.tv_sec = order->is_trial ? ++order->now_s : 0;
		return true;
	}
	if (!restore_time_parse(arguments->end, now, &order->time, why))
		return false;
	if (order->is_trial || !restore_time_is_relative(arguments->end))
		return true;
	(void)restore_time_text(order->time, text);
	if (arguments->yes)
		return why_fail(why,
		    "a repeated command would mean another time: with --yes, give --to \"%s\"",
		    text);
	language_line(stdout,
	    "To repeat or continue this restore, give --to \"%s\"", text);
	return true;
}

static bool
parse_order(const struct arguments *arguments, struct restore_order *ret_order,
    struct why *why)
{
	const char *directory = arguments->operand;

	*ret_order = (struct restore_order){ .database = arguments->database,
		.backups = arguments->backups != NULL ? arguments->backups : "",
		.directory = directory,
		.is_trial = arguments->trial,
		.has_time = arguments->trial || arguments->end != NULL,
		.timeout_s = arguments->timeout_s };
	if (!ret_order->has_time && directory[0] == '\0')
		return why_fail(
		    why, "restore needs --to TIME, --trial or DIRECTORY");
	if (!ret_order->has_time && arguments->backups != NULL)
		return why_fail(
		    why, "restore takes --backups only with --to or --trial");
	if (arguments->backups != NULL && arguments->backups[0] != '/')
		return why_fail(why, "--backups takes an absolute path");
	if (ret_order->has_time && directory[0] != '\0' && directory[0] != '/')
		return why_fail(why,
		    "\"%.64s\" is no absolute path: if it belongs to the time, put the whole time in quotes",
		    directory);
	return parse_time(arguments, ret_order, why);
}

int
command_restore(const struct arguments *arguments)
{
	static struct restore_state state;
	struct why why;

	if (!parse_order(arguments, &state.order, &why)) {
		(void)output_failure(&why);
		return STATUS_USAGE;
	}
	if (state.order.is_trial &&
	    driver_only_describes(arguments,
		"This would restore a backup beside the database, and delete the result."))
		return 0;
	if (state.order.is_trial)
		return restore_proof_trial(
			   &state.order, arguments->end == NULL, &why)
			   ? 0
			   : output_failure(&why);
	return driver_run(&restore_command, &state, arguments, true);
}
