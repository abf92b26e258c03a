/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/follow_task.h"

#include <stdio.h>

#include "cli/choice.h"
#include "cli/follow.h"
#include "cli/inquiry.h"
#include "cli/progress.h"
#include "cli/status_lookup.h"
#include "cli/table.h"
#include "lib/moment.h"
#include "lib/why.h"

static bool
poll_task(struct task_progress *progress, const char *database,
    struct moment begun, bool *ret_is_refused, struct why *why)
{
	const enum task_step before = progress->step;
	const struct json_value *node;
	struct choice choice;

	if (!choice_make(database, &choice, why))
		return false;
	node = status_lookup_node(choice.database, progress->node);
	/* On a terminal the bar replaces the lines with percentages. */
	if (task_progress_look(progress, choice.database, why) &&
	    (progress->step != before || !progress_is_live())) {
		follow_print_progress(begun, why);
	} else {
		task_progress_awaited(progress, why);
		if (json_read_flag(node, "building"))
			why_set(why, "waiting for %s to copy the data",
			    progress->node);
		follow_show_awaited(begun, why, status_lookup_percent(node));
	}
	/* The agent may find a new defect only when it is about to begin. */
	*ret_is_refused = progress->step == TASK_ASKED &&
			  !progress->is_rebuild &&
			  !status_lookup_would_start(node, why);
	choice_drop(&choice);
	return true;
}

bool
follow_task_progress(struct task_progress *progress, const char *database,
    unsigned timeout_s, struct why *why)
{
	struct moment begun = moment_now();
	struct moment deadline = moment_after(begun, (int64_t)timeout_s * 1000);
	bool is_answered, is_refused = false;

	progress_begin("waiting for the keeper (gausshad) to answer");
	do {
		is_answered =
		    poll_task(progress, database, begun, &is_refused, why);
	} while (progress->step != TASK_DONE && !is_refused &&
		 follow_wait(deadline));
	progress_end();
	if (progress->step == TASK_DONE)
		return true;
	if (!is_answered || is_refused)
		return false;
	if (progress->step == TASK_ASKED)
		why_set(why,
		    "%s has not begun after %u s: does Pacemaker monitor its database? See crm_mon",
		    progress->node, timeout_s);
	else
		why_set(why,
		    "%s is not back after %u s, but the task continues: see gaussha status",
		    progress->node, timeout_s);
	return false;
}

bool
follow_task(const char *database, const char *node, enum request_task task,
    const char *source, unsigned timeout_s, struct why *why)
{
	static struct request request;
	struct task_progress progress;
	struct choice choice;
	bool ok;

	if (!choice_make(database, &choice, why))
		return false;
	progress = task_progress_begin(
	    choice.database, node, task == REQUEST_TASK_REBUILD);
	ok = choice_request(&choice, REQUEST_TASK, node, &request, why);
	choice_drop(&choice);
	if (!ok)
		return false;
	if (snprintf(request.address, sizeof(request.address), "%s", source) >=
	    (int)sizeof(request.address)) {
		why_set(why, "the node's name is too long: %s", source);
		return false;
	}
	request.action = task;
	if (!inquiry_tell(&request, why))
		return false;
	/* A restart has printed its plan already. */
	if (task != REQUEST_TASK_RESTART)
		table_say(stdout, why->text);
	return follow_task_progress(&progress, choice.name, timeout_s, why);
}
