/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/examination.h"

#include <string.h>
#include <time.h>

#include "agents/opengauss/environment.h"
#include "agents/opengauss/observe.h"
#include "agents/opengauss/saved_state.h"
#include "gauss/defect.h"
#include "gauss/log/server_log.h"
#include "gauss/programs/conf_trial.h"
#include "gauss/programs/process.h"
#include "gauss/settings/requirements.h"
#include "lib/log.h"
#include "protocol/params.h"

#define FILES_MS 2000
#define TRIAL_MS 5000
#define SHARE    25 /* percentage of the time left */
/*
 * A failed check of the server's settings (conf_trial_run()) is repeated after
 * this time even if the files are unchanged, because the cause may lie
 * elsewhere.
 */
#define REPEAT_S 30

static struct moment
share_of_time(struct moment deadline, int64_t most_ms)
{
	return moment_within(
	    moment_share(deadline, moment_now(), SHARE), most_ms);
}

static void
store_defects(const char *resource, const struct defect_file *file)
{
	int error = defect_file_write(RUN_DIR, resource, file);

	if (error != 0)
		log_warning(
		    "The keeper does not learn whether this node could serve: %s: %s",
		    RUN_DIR, strerror(-error));
}

static uint32_t
stamp_for(const struct defect *trial, const struct requirements *found)
{
	return trial->kind == DEFECT_NONE ? found->stamp : found->exact_stamp;
}

/*
 * Checks whether the server would accept its settings. This check costs as much
 * as many monitors, so it runs only if the files have changed, or REPEAT_S
 * after a failure.
 */
static void
update_trial(struct agent_observer *observer, const struct requirements *found,
    struct moment deadline, struct defect_file *file)
{
	uint32_t now_s = saved_state_now_s();
	bool is_same = file->stamp == stamp_for(&file->trial, found), is_known;
	struct defect trial = { DEFECT_NONE, "" };

	if (is_same && (file->repeat_s == 0 || now_s < file->repeat_s))
		return;
	environment_find(observer);
	is_known = conf_trial_has_passed(found->stamp) ||
		   conf_trial_run(&observer->instance,
		       share_of_time(deadline, TRIAL_MS), &trial);
	if (is_known || !is_same)
		file->trial = trial;
	file->stamp = stamp_for(&file->trial, found);
	file->repeat_s =
	    is_known && trial.kind == DEFECT_NONE ? 0 : now_s + REPEAT_S;
}

/* Returns false if a disk has not answered. */
static bool
examine_files(struct agent_observer *observer, const struct agent_facts *facts,
    struct moment deadline, struct defect_file *file,
    struct requirements *ret_found)
{
	enum defect_kind kind;

	if (facts->disk.fault == DISK_HANGS ||
	    !requirements_examine(&observer->instance,
		share_of_time(deadline, FILES_MS), ret_found))
		return false;
	file->tls = ret_found->risks;
	/*
	 * If the next start is already known to fail, do not check the
	 * settings: that runs openGauss's programs, which may be missing or
	 * unsafe to run.
	 */
	if (facts->start_defect.text[0] != '\0')
		return true;
	update_trial(observer, ret_found, deadline, file);
	kind = file->trial.kind;
	/*
	 * In lite mode a promotion needs no reload, so bad settings prevent
	 * only the next start.
	 */
	if (kind == DEFECT_SETTINGS && params_are_lite(observer->params))
		kind = DEFECT_START;
	decide_defect_add(&ret_found->start, kind, file->trial.cause);
	return true;
}

void
examination_run(struct agent_observer *observer, struct moment deadline,
    struct agent_facts *facts)
{
	bool runs =
	    facts->presence == PROCESS_RUNNING && facts->build != BUILD_RUNNING;
	struct requirements found = { .stamp = 0 };
	struct defect worst = { DEFECT_NONE, "" };
	struct defect_file file;

	defect_file_read(RUN_DIR, observer->resource, &file);
	/*
	 * If the disk is too slow for the server's files to be checked, keep
	 * the defect that the last check found in them.
	 */
	if (runs && !examine_files(observer, facts, deadline, &file, &found) &&
	    file.worst.kind != DEFECT_HOST)
		worst = file.worst;
	if (facts->is_sick && found.start.kind != DEFECT_DIRECTORY)
		decide_defect_add(&worst, DEFECT_HOST, facts->fault.text);
	decide_defect_add(&worst, DEFECT_START, facts->start_defect.text);
	decide_defect_add(&worst, found.start.kind, found.start.cause);
	decide_defect_add(&worst, found.tls.kind, found.tls.cause);
	file.worst = worst;
	store_defects(observer->resource, &file);
	if (facts->start_defect.text[0] == '\0') {
		why_set(&facts->start_defect, "%s", found.start.cause);
		facts->defect_allows_build =
		    found.start.kind != DEFECT_NONE &&
		    found.start.kind != DEFECT_DIRECTORY;
	}
	if (facts->fault.text[0] == '\0')
		why_set(&facts->fault, "%s", found.tls.cause);
}

bool
examination_allows_start(const struct agent_observer *observer,
    struct moment deadline, struct why *why)
{
	struct defect defect;

	/*
	 * If the check of the data's directories times out, allow the start.
	 * The check only prevents writes below an empty mount point, and a disk
	 * that hangs is still mounted.
	 */
	(void)requirements_examine_volumes(
	    &observer->instance, share_of_time(deadline, FILES_MS), &defect);
	return defect.kind == DEFECT_NONE || why_fail(why, "%s", defect.cause);
}

bool
examination_explain_failure(const struct agent_observer *observer,
    struct moment deadline, struct start_failure *ret_failure)
{
	struct requirements found = { .damage = START_CAUSE_UNKNOWN };
	struct defect defect;

	(void)conf_trial_run(
	    &observer->instance, share_of_time(deadline, TRIAL_MS), &defect);
	if (defect.kind == DEFECT_NONE &&
	    requirements_examine(
		&observer->instance, share_of_time(deadline, FILES_MS), &found))
		defect = found.start;
	ret_failure->cause = START_CAUSE_UNKNOWN;
	if (defect.kind == DEFECT_DAMAGE)
		ret_failure->cause = found.damage;
	else if (defect.kind == DEFECT_DIRECTORY)
		ret_failure->cause = START_CAUSE_FILES;
	why_set(&ret_failure->message, "%s", defect.cause);
	return defect.kind != DEFECT_NONE;
}

void
examination_read_crash(const struct agent_observer *observer,
    unsigned launched_s, struct start_failure *ret_failure)
{
	struct timespec launched = {
		.tv_sec = time(NULL) - (moment_now().ms / 1000 - launched_s) - 1
	};
	struct why *message = &ret_failure->message;

	*ret_failure = (struct start_failure){ START_CAUSE_UNKNOWN, { "" } };
	if (server_log_last_error(&observer->instance, &launched, message->text,
		sizeof(message->text)))
		ret_failure->cause = decide_log_cause(message->text);
}

void
examination_find_damage(
    const struct agent_observer *observer, struct agent_facts *facts)
{
	struct start_failure failure;

	if (!decide_start_has_crashed(facts) || facts->disk.fault != DISK_SOUND)
		return;
	examination_read_crash(observer, facts->memory.launched_s, &failure);
	if (failure.cause == START_CAUSE_DAMAGE)
		facts->origin.damage = failure.message;
}

void
examination_note_failure(const char *resource, const char *reason)
{
	struct defect_file file;

	defect_file_read(RUN_DIR, resource, &file);
	file.worst = (struct defect){ DEFECT_NONE, "" };
	decide_defect_add(&file.worst, DEFECT_FAILED, reason);
	store_defects(resource, &file);
}

void
examination_recall_failure(const char *resource, struct why *why)
{
	struct defect_file file;

	defect_file_read(RUN_DIR, resource, &file);
	if (file.worst.kind == DEFECT_FAILED)
		why_set(why, "%s", file.worst.cause);
}
