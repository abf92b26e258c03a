/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * gaussha restore - recovers a backup beside the running cluster, and then
 * replaces the data of all nodes with it. decide_restore.h has the steps.
 */
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "backup/backup_host.h"
#include "backup/backup_storage.h"
#include "backup/restore/decide_restore.h"
#include "backup/restore/restore_datadir.h"
#include "backup/restore/restore_proof.h"
#include "backup/restore/restore_result.h"
#include "backup/restore/restore_steps.h"
#include "backup/restore/restore_tablespaces.h"
#include "backup/restore/restore_unpack.h"
#include "cli/arguments.h"
#include "cli/driver.h"
#include "cli/follow.h"
#include "cli/remote/unfinished.h"
#include "cli/subcommand.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/times.h"
#include "cli/tool.h"
#include "gauss/files/kept_copy.h"
#include "gauss/programs/process.h"
#include "gauss/wal/wal_files.h"
#include "lib/run.h"
#include "lib/shell_words.h"

struct restore_state {
	struct restore_order order;
	struct restore restore;
	struct restore_progress progress;
	struct restore_result result;
	struct restore_source unpacked; /* by this process */
	/* The latest step that this process has begun. */
	enum restore_action last;
	/* The user has already been shown the plan and the question. */
	bool was_asked;
	struct moment promoted;
	struct restore_plan plan;
	/*
	 * has_plan: the nodes have been queried at least once. is_planned: the
	 * plan was made after the latest step. It is not remade before the next
	 * step, so that the user confirms the plan that is carried out.
	 */
	bool has_plan, is_planned;
};

/* The wait for the stop is long, because a shutdown writes all dirty pages. */
#define STOP_WAIT "--wait=1800"
#define STEP_MS   1860000

static bool
run_step(const char *const argv[], struct why *why)
{
	static struct run tool;

	(void)fflush(stdout);
	return tool_run_into(argv, moment_in(STEP_MS), &tool, NULL, 0, why);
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

	if (!restore->facts.is_given_up)
		language_print(stdout, "Stopping %s on all nodes\n",
		    restore->resource.name);
	SCOPED_PROGRESS("waiting for all nodes to write their data and stop");
	return run_step(argv, why);
}

bool
restore_start_everywhere(const struct restore *restore, struct why *why)
{
	const char *const cleanup[] = { "crm_resource", "--cleanup",
		"--resource", restore->resource.name, NULL };
	const char *const enable[] = { "pcs", "resource", "enable",
		clone_of(restore), NULL };

	return restore->primary[0] != '\0' ||
	       (run_step(cleanup, why) && run_step(enable, why));
}

static bool
supersede_others(struct restore *restore, struct why *why)
{
	char value[16];
	const char *const argv[] = { "crm_resource", "--resource",
		restore->resource.name, "--set-parameter", "restored",
		"--parameter-value", value, NULL };

	snprintf(value, sizeof(value), "%u", restore->mark.time_s);
	restore->resource.restored_s = restore->mark.time_s;
	return run_step(argv, why);
}

/*
 * Moves this node's former data out of the way: renames the data directory, or
 * empties it if its data was given up. An interrupted command may have renamed
 * the directory already.
 */
static bool
keep_present(const struct restore *restore, struct why *why)
{
	const struct instance *present = &restore->present;
	char path[KEPT_DIRECTORY_MAX];
	struct why problem;

	if (restore->facts.is_in_place)
		return true;
	if (restore->facts.is_inside || restore->facts.is_copied_in)
		return restore_datadir_empty(present, why);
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

/*
 * Records the target time of this restore in the WAL archive. Without that
 * record, a time after this restore can be restored only from a later backup.
 * Nothing is recorded in the archive of another cluster, as in a drill.
 */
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

/*
 * Returns true if this node may still give up its former data. The plan is made
 * again, because hours may have passed. *ret_copies is set to true if the data
 * must be copied before it is deleted.
 */
static bool
may_give_up(
    const struct restore_state *state, bool *ret_copies, struct why *why)
{
	static struct restore_plan now;

	now = state->plan;
	now.is_inside = true;
	if (!restore_nodes_survey(&state->restore, &now, why))
		return false;
	decide_restore_recall(&now, &state->plan);
	if (!restore_nodes_plan(&state->restore, &now, why))
		return false;
	*ret_copies = now.members[0].fate == FATE_COPIED;
	return now.members[0].fate != FATE_DELETED ||
	       (state->progress.is_part
		       ? state->order.may_delete
		       : state->plan.members[0].fate == FATE_DELETED) ||
	       why_fail(why, "the room on this node has changed meanwhile");
}

static bool
give_up_present(const struct restore_state *state, struct why *why)
{
	const struct restore *restore = &state->restore;
	const struct instance *present = &restore->present;
	char path[KEPT_DIRECTORY_MAX];
	bool ok, copies = false;

	if (!restore->facts.is_given_up && !may_give_up(state, &copies, why))
		return false;
	if (process_runs_server(present))
		return why_fail(
		    why, "a server still runs in %.300s", present->datadir);
	kept_directory_name(present->datadir, (unsigned)time(NULL), path);
	if (copies)
		progress_begin_logged(
		    "waiting for %s to copy its former data", restore->node);
	else
		progress_begin_logged("deleting the former data");
	ok = restore_unpack_forget(present, why) &&
	     restore_datadir_give_up(present, copies ? path : NULL, why);
	progress_end();
	if (ok && copies)
		output_line_format(stdout, "%s: its former data is in %s",
		    restore->node, path);
	return ok;
}

/*
 * Renames the restored directory to the data directory. If the data directory
 * was emptied instead, writing gaussha.restored into it commits the restore,
 * and RESTORE_START later moves the files up from a subdirectory.
 */
static bool
move_restored(const struct restore *restore, struct why *why)
{
	const struct instance *present = &restore->present;
	const struct instance *restored = &restore->restored;
	const struct restore_facts *facts = &restore->facts;

	if (facts->is_in_place)
		return true;
	if (!restore_tablespaces_make_way(restore, why))
		return false;
	if (!facts->is_inside && !facts->is_copied_in)
		return kept_directory_move(restored, present->datadir, why);
	SCOPED_PROGRESS("moving the restored data into the data directory");
	return (facts->is_inside ||
		   restore_datadir_take(present, restored, why)) &&
	       (!facts->has_time || restore_unpack_note_time(
					present, restore->order.time, why)) &&
	       restore_mark_write(present, &restore->mark, why) &&
	       (facts->is_inside ||
		   restore_datadir_drop(present, restored, why));
}

/*
 * Runs the restore on the other node that has begun it (plan.host): either the
 * steps before the user's confirmation, or those after it.
 */
static bool
act_elsewhere(struct restore_state *state, struct why *why)
{
	const char *host = state->plan.members[state->plan.host].name;
	struct restore_order request = restore_request_of(&state->restore);
	const struct restore_outcome *outcome;

	request.is_confirmed = state->last == RESTORE_START;
	request.may_delete =
	    state->plan.members[state->plan.host].fate == FATE_DELETED;
	state->promoted = moment_now();
	if (state->last == RESTORE_ACCEPT || state->last == RESTORE_PROMOTE)
		return true;
	outcome = restore_part_ask(&request, host, why);
	if (outcome == NULL)
		return false;
	TEXT_COPY(state->result.log.last_commit, outcome->last_commit);
	why_set(&state->progress.missed, "%s", outcome->missed);
	why_set(&state->progress.damage, "%s", outcome->damage);
	state->plan.amounts.mb_per_s = outcome->mb_per_s;
	return restore_observe(&state->order, &state->restore, why);
}

static bool
act(void *context, const struct driver_step *step, struct why *why)
{
	struct restore_state *state = context;
	struct restore *restore = &state->restore;
	bool ok;

	if (state->last == RESTORE_NOTHING)
		state->progress.only_finishes = step->action == RESTORE_START;
	state->last = step->action;
	state->is_planned = false;
	if (state->progress.is_elsewhere && state->last <= RESTORE_PROMOTE)
		return act_elsewhere(state, why);
	switch (state->last) {
	case RESTORE_DISCARD:
		output_line_format(stdout, "Deleting the earlier attempt in %s",
		    restore->restored.datadir);
		return restore_unpack_discard(restore, why);
	case RESTORE_ARCHIVE:
		(void)restore_unpack_complete_archive(restore);
		break;
	case RESTORE_GIVE_UP:
		return give_up_present(state, why);
	case RESTORE_UNPACK:
		state->unpacked = restore->source;
		return restore_unpack(restore, why);
	case RESTORE_RECOVER:
		ok = restore_recovery_run(restore, why);
		restore_verify_blame(restore, &state->unpacked, !ok);
		return ok;
	case RESTORE_ACCEPT:
		return restore_recovery_run(restore, why);
	case RESTORE_HALT:
	case RESTORE_STOP:
		return stop_everywhere(restore, why);
	case RESTORE_MARK:
		/* A backup or a copy may have the time of an earlier restore.
		 */
		return restore_recovery_finish(restore, why) &&
		       (restore->facts.has_time ||
			   restore_unpack_forget(&restore->restored, why)) &&
		       write_mark(restore, why);
	case RESTORE_KEEP:
		return (!restore->facts.is_copied_in ||
			   give_up_present(state, why)) &&
		       keep_present(restore, why);
	case RESTORE_SUPERSEDE:
		return supersede_others(restore, why);
	case RESTORE_MOVE:
		return move_restored(restore, why);
	case RESTORE_START:
		return (!(restore->facts.is_inside ||
			    restore->facts.is_copied_in) ||
			   restore_datadir_fill(&restore->present, why)) &&
		       restore_tablespaces_install(restore, why) &&
		       restore_start_everywhere(restore, why) &&
		       restore_unpack_retire(&restore->present, why);
	case RESTORE_PROMOTE:
		if (!restore_follow_promotion(restore, why))
			return false;
		state->promoted = moment_now();
		note_target(state);
		break;
	case RESTORE_ORDER:
		state->plan.members[step->target].is_ordered = true;
		return restore_follow_order(
		    restore, &state->plan.members[step->target], why);
	case RESTORE_REPORT:
		if (state->progress.rebuilds == REBUILDS_DONE)
			follow_print_progress(
			    state->promoted, &state->progress.awaited);
		restore_follow_print_kept(restore, &state->plan);
		break;
	case RESTORE_NOTHING:
		break;
	}
	return true;
}

/*
 * Finds the backup to unpack. Switches to a restore inside the data directory
 * if the backup does not fit beside that directory, or if that directory cannot
 * be renamed.
 */
static bool
observe_source(struct restore_state *state, struct why *why)
{
	struct restore_amounts *amounts = &state->plan.amounts;
	struct restore *restore = &state->restore;
	const struct restore_facts *facts = &restore->facts;
	const struct backup_place *place = &restore->source.place;
	const char *below = PATH_OF("%s/", facts->datadir);
	struct restore_source source;
	bool fits = true;

	if (!restore_source_find(restore, &restore->source, why) ||
	    (facts->is_empty && !restore_unpack_measure(
				    restore, &amounts->backup_mb, &fits, why)))
		return false;
	source = restore->source;
	amounts->replay_mb = source.replay_mb;
	amounts->mb_per_s = source.mb_per_s;
	if (facts->is_own && facts->is_empty && !facts->is_inside &&
	    state->last < RESTORE_ARCHIVE &&
	    owner_file_exists(&restore->present, facts->datadir) &&
	    (!fits || facts->obstacle[0] != '\0')) {
		state->order.is_inside = true;
		if (!restore_observe(&state->order, restore, why))
			return false;
		restore->source = source;
	}
	if (facts->is_inside && (text_starts(place->catalog, below) ||
				    text_starts(place->archive, below)))
		return why_fail(why,
		    "the backups or the archive are inside %.300s, which this restore must empty: move them away",
		    facts->datadir);
	return !facts->is_inside ||
	       restore_recovery_suits_path(facts->directory, why);
}

static bool
observe_directory(struct restore_state *state, struct why *why)
{
	struct restore_progress *progress = &state->progress;
	const struct restore_facts *facts = &state->restore.facts;
	const struct restore *restore = &state->restore;
	const char *wanted = restore->source.place.archive;
	char archive[PATH_MAX];
	struct why reason;

	progress->no_backup.text[0] = progress->missed.text[0] = '\0';
	progress->damage.text[0] = '\0';
	progress->recovery = RECOVERY_START;
	progress->has_failed = progress->has_other_archive = false;
	if (facts->has_time && state->last < RESTORE_UNPACK &&
	    !observe_source(state, &reason))
		progress->no_backup = reason;
	if (facts->has_time && !facts->is_unpacked)
		return true;
	progress->recovery =
	    restore_recovery_examine(&restore->restored, &progress->refusal);
	if (!restore_result_observe(restore, &state->result, why))
		return false;
	progress->has_failed = progress->recovery == RECOVERY_START &&
			       state->result.log.error[0] != '\0';
	progress->has_other_archive =
	    wanted[0] != '\0' &&
	    wal_archived_directory(state->result.target.command, archive) &&
	    strcmp(archive, wanted) != 0;
	(void)decide_restore_reached(&state->result.facts, &progress->missed);
	progress->damage = state->result.damage;
	return true;
}

/*
 * Queries all nodes for their sizes and free space. The first query also finds
 * the node that has begun this restore.
 */
static bool
survey_nodes(struct restore_state *state, struct why *why)
{
	struct restore_progress *progress = &state->progress;
	struct restore_plan *plan = &state->plan;
	const char *name = file_basename(state->restore.facts.directory);
	const bool seeks_host = !state->has_plan && !progress->is_part;

	if (!restore_nodes_survey(&state->restore, plan, why))
		return false;
	if (seeks_host && state->order.has_time)
		plan->host =
		    decide_restore_host(plan, unfinished_has("restore"));
	else if (seeks_host &&
		 !decide_restore_named_host(plan,
		     unfinished_node_of("restore", name), &plan->host, why))
		return false;
	state->has_plan = true;
	progress->is_elsewhere = plan->host != 0;
	progress->has_replaced_there =
	    plan->members[plan->host].survey.has_replaced;
	return true;
}

static void
make_plan(struct restore_state *state)
{
	const struct restore *restore = &state->restore;
	const struct cib_count *least = &restore->resource.sync_least;
	struct restore_plan *plan = &state->plan;
	struct why reason;

	plan->is_inside = (plan->host == 0 && restore->facts.is_inside) ||
			  plan->members[plan->host].survey.is_copied_in;
	plan->is_recovered = state->last == RESTORE_RECOVER ||
			     plan->members[plan->host].survey.has_replaced;
	plan->sync_least = least->is_set ? least->value : 1;
	state->is_planned = true;
	state->progress.no_plan.text[0] = '\0';
	if (!restore_nodes_plan(restore, plan, &reason))
		state->progress.no_plan = reason;
}

/*
 * Returns true if the plan must be made again. A plan that the user has
 * confirmed is never replaced.
 */
static bool
needs_plan(const struct restore_state *state)
{
	return !state->is_planned &&
	       (state->last <= RESTORE_DISCARD ||
		   (state->last == RESTORE_RECOVER && !state->was_asked &&
		       !state->progress.is_part));
}

/*
 * The backups' storage may hang, so it is not read once the user has accepted
 * the recovered data. The cluster is still observed after the stop, because the
 * term (the counter of promotions) is final only then.
 */
static bool
observe(void *context, struct why *why)
{
	struct restore_state *state = context;
	struct restore_progress *progress = &state->progress;
	struct restore *restore = &state->restore;
	struct why reason;
	bool plans;

	if (state->last >= RESTORE_PROMOTE) {
		restore_follow_rebuilds(restore, &state->plan, progress);
		return true;
	}
	if (!restore_observe(&state->order, restore, why)) {
		if (state->last == RESTORE_STOP)
			why_prefix(why, "%s", progress->way_back.text);
		return false;
	}
	if (state->last >= RESTORE_ACCEPT)
		return true;
	why_set(&progress->way_back,
	    "nothing is restored yet; run the command again, or gaussha restore --abandon to keep the present data");
	plans = needs_plan(state);
	if (plans && !survey_nodes(state, why))
		return false;
	if (!progress->is_elsewhere &&
	    decide_restore(&restore->facts, &reason) == RESTORE_BEGINS &&
	    !observe_directory(state, why))
		return false;
	if (plans)
		make_plan(state);
	return true;
}

/*
 * A run on behalf of another node (is_part) ends before the step that asks the
 * user, or, if the user has confirmed, after the promotion.
 */
static struct driver_step
decide(
    const void *context, const struct driver_attempt *attempt, struct why *why)
{
	const struct restore_state *state = context;
	const struct restore_progress *progress = &state->progress;
	const struct driver_step step =
	    decide_restore_step(&state->restore.facts, progress, attempt, why);

	if (progress->is_part &&
	    (progress->is_confirmed ? attempt->last.action == RESTORE_PROMOTE
				    : step.verdict == DRIVER_ACT &&
					  step.action >= RESTORE_ACCEPT)) {
		why->text[0] = '\0';
		return (struct driver_step){ .verdict = DRIVER_DONE };
	}
	return step;
}

static void
pose_question(struct restore_state *state, struct driver_question *question)
{
	restore_question_print_plan(&state->restore, &state->plan);
	restore_question_fill(&state->restore, &state->plan, &state->progress,
	    state->result.log.last_commit, question);
	state->was_asked = true;
}

/*
 * Shows how far the recovery has come, and asks for confirmation. A user who
 * has confirmed before the recovery is asked again only if a named directory
 * was recovered with a recovery.conf, or if a recovery inside the data
 * directory has missed its target or failed its check.
 */
static bool
describe_result(struct restore_state *state,
    const struct driver_attempt *attempt, struct driver_question *question,
    struct why *why)
{
	const struct restore *restore = &state->restore;
	const struct restore_facts *facts = &restore->facts;
	const char *missed = state->progress.missed.text;
	const char *damage = state->progress.damage.text;
	const bool is_here = !state->progress.is_elsewhere;
	const bool is_doubtful = missed[0] != '\0' || damage[0] != '\0';
	char quoted[SHELL_WORDS_PATH_MAX];

	/* An interrupted attempt may have removed the recovery's files. */
	if (is_here && (state->result.facts.has_conf || !facts->has_time))
		restore_result_print(&state->result);
	if (is_doubtful && !attempt->asks) {
		if (missed[0] == '\0')
			why_set(why,
			    "the restored data has failed its check: %.250s; repeat the command, which prefers another backup, or run it without --yes to use this data anyway",
			    damage);
		else
			why_set(why,
			    "%.200s: complete the archive or choose another time, and restore the backup again, or run the command without --yes to use this data anyway",
			    missed);
		if (is_here)
			why_prefix(why, "%s",
			    facts->is_given_up ? state->progress.way_back.text
					       : _("the cluster is unchanged"));
		return false;
	}
	if (missed[0] != '\0')
		output_line_format(
		    stdout, "THE TARGET WAS NOT REACHED: %s.", missed);
	if (damage[0] != '\0')
		output_line_format(stdout,
		    "THE RESTORED DATA HAS FAILED ITS CHECK: %s.", damage);
	if (state->was_asked &&
	    (facts->is_inside ? !is_doubtful : !state->result.facts.has_conf))
		return true;
	shell_words_path(restore->restored.datadir, quoted);
	if (attempt->asks && is_here && !facts->is_in_place)
		output_line_format(stdout,
		    "To check the rows before you answer, run gaussha copy open %s",
		    quoted);
	pose_question(state, question);
	if (is_here && facts->is_given_up)
		why_set(&question->declined, "not confirmed: %s",
		    state->progress.way_back.text);
	return true;
}

static bool
describe(void *context, struct driver_question *question, struct why *why)
{
	struct restore_state *state = context;
	const struct restore *restore = &state->restore;
	const struct restore_order *order = &state->order;
	const struct driver_step *step = question->step;
	const bool is_first = question->attempt->nacts == 0;
	char time[TIMES_TEXT_MAX], age[TIMES_TEXT_MAX];

	if (state->progress.is_part)
		return true;
	if (step->action == RESTORE_ACCEPT)
		return describe_result(state, question->attempt, question, why);
	if (is_first && order->has_time)
		output_line_format(stdout,
		    "Restoring %s to %s, which is %s ago",
		    restore->resource.name, times_text(order->time, time),
		    times_age(order->now_s - order->time.tv_sec, age));
	if (is_first && state->progress.is_elsewhere)
		output_line_format(stdout,
		    "This restore was begun on %s, and is finished there.",
		    state->plan.members[state->plan.host].name);
	if (step->action == RESTORE_START)
		output_line_format(stdout,
		    "%s has replaced the data already: finishing that restore",
		    restore->restored.datadir);
	if (step->action == RESTORE_RECOVER && step->asks)
		output_line_format(stdout,
		    "%s is no backup: its own data will be recovered.",
		    restore->restored.datadir);
	if (step->asks || (step->action == RESTORE_START
				  ? decide_restore_deletes_data(&state->plan)
				  : !question->attempt->applies))
		pose_question(state, question);
	return true;
}

static const struct driver_command restore_command = {
	.name = "restore",
	.needs_root = N_("restore changes the cluster: run it as root"),
	.observe = observe,
	.decide = decide,
	.describe = describe,
	.act = act,
};

/*
 * Takes only this node's lock, because the requesting node holds the cluster's
 * lock.
 */
bool
restore_part_run(const struct restore_order *request,
    struct restore_outcome *ret_outcome, struct why *why)
{
	static struct restore_state state;
	const struct arguments arguments = { .yes = true,
		.timeout_s = (unsigned)request->timeout_s };
	struct driver_command command = restore_command;
	bool ok;

	memset(&state, 0, sizeof(state));
	if (!restore_order_of_request(request, &state.order, why))
		return false;
	command.lock = LOCK_NODE;
	state.progress.is_part = true;
	state.progress.is_confirmed = request->is_confirmed;
	ok = driver_reach(&command, &state, &arguments, true, why);
	*ret_outcome = (struct restore_outcome){ state.result.log.last_commit,
		state.progress.missed.text, state.plan.amounts.mb_per_s,
		state.progress.damage.text };
	return ok;
}

/*
 * Parses --to. A relative time such as "10 minutes ago" would mean another time
 * if the command were repeated, so the absolute time is printed, and --yes is
 * refused.
 */
static bool
parse_time(const struct arguments *arguments, struct restore_order *order,
    struct why *why)
{
	char text[TIMES_TEXT_MAX];
	struct timespec now;

	clock_gettime(CLOCK_REALTIME, &now);
	order->now_s = now.tv_sec;
	if (arguments->end == NULL) {
		/* A trial takes even a backup that has ended in this second. */
		order->time.tv_sec = order->is_trial ? ++order->now_s : 0;
		return true;
	}
	if (!times_parse(arguments->end, now, &order->time, why))
		return false;
	arguments_mark_understood(arguments->end);
	if (order->is_trial || arguments->unpack ||
	    !times_is_relative(arguments->end))
		return true;
	(void)times_text(order->time, text);
	if (arguments->yes)
		return why_fail(why,
		    "a repeated command would mean another time: with --yes, give --to \"%s\"",
		    text);
	output_line_format(stdout,
	    "To repeat or continue this restore, give --to \"%s\"", text);
	return true;
}

static bool
parse_order(const struct arguments *arguments, struct restore_order *ret_order,
    struct why *why)
{
	const char *directory = arguments->operand;
	const bool has_tables = arguments->ntables > 0;

	*ret_order = (struct restore_order){ .database = arguments->database,
		.backups = arguments->backups != NULL ? arguments->backups : "",
		.directory = directory,
		.is_trial = arguments->trial || has_tables,
		.is_for_rows = has_tables,
		.has_time = arguments->trial || arguments->end != NULL,
		.timeout_s = arguments->timeout_s };
	if (arguments->trial + arguments->unpack + has_tables > 1)
		return why_fail(
		    why, "--trial, --unpack and --table exclude each other");
	if ((arguments->unpack || has_tables) && arguments->end == NULL)
		return why_fail(why, "--unpack and --table need --to TIME");
	if (arguments->into != NULL && !has_tables)
		return why_fail(why, "restore takes --into only with --table");
	if (arguments->unpack && directory[0] != '\0')
		return why_fail(why, "--unpack takes no directory");
	if (arguments->undo)
		return (!ret_order->has_time && directory[0] == '\0' &&
			   arguments->backups == NULL) ||
		       why_fail(
			   why, "--abandon takes no time and no directory");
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

/*
 * Makes the time and the directory absolute in the recorded command line. After
 * an interruption the user is advised to repeat that line, possibly on another
 * node or on another day.
 */
static void
pin_order(const struct arguments *arguments, const struct restore_order *order)
{
	static char time[TIMES_TEXT_MAX], path[PATH_MAX];

	if (arguments->end != NULL)
		unfinished_pin(arguments->end, times_text(order->time, time));
	if (strchr("/", order->directory[0]) == NULL &&
	    realpath(order->directory, path) != NULL)
		unfinished_pin(order->directory, path);
}

int
command_restore(const struct arguments *arguments)
{
	static struct restore_state state;
	struct why why;

	if (!parse_order(arguments, &state.order, &why))
		return output_usage_error("%s", why.text);
	if (arguments->undo)
		return restore_abandon(arguments);
	if (arguments->unpack)
		return restore_for_reading(arguments, &state.order);
	if (arguments->ntables > 0)
		return restore_tables(arguments, &state.order);
	if (state.order.is_trial)
		return restore_proof_trial(arguments, &state.order);
	pin_order(arguments, &state.order);
	return driver_run(&restore_command, &state, arguments, true);
}
