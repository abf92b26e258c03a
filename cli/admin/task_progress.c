/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/task_progress.h"

#include <stdio.h>
#include <string.h>

#include "cli/status_lookup.h"
#include "lib/why.h"

#define REPORT_PERCENT 10

static unsigned
count_synchronous(const struct json_value *database)
{
	const struct json_value *primary = status_lookup_primary(database);
	const struct json_value *node = json_read_first(database, "nodes");
	unsigned n = 0;

	for (; node != NULL; node = node->next)
		n += status_lookup_is_heard(node) &&
		     status_lookup_is_synchronous(primary, node);
	return n;
}

struct task_progress
task_progress_begin(
    const struct json_value *database, const char *name, bool is_rebuild)
{
	const struct json_value *node = status_lookup_node(database, name);
	struct task_progress progress = { .is_rebuild = is_rebuild,
		.began_us = json_read_number(node, "began_us"),
		.nsynchronous = count_synchronous(database) };

	snprintf(progress.node, sizeof(progress.node), "%s", name);
	snprintf(progress.data, sizeof(progress.data), "%s",
	    json_read_text(node, "data"));
	return progress;
}

/* A restart is complete when a new server answers, a rebuild when the data is
 * new. */
static bool
is_complete(const struct task_progress *progress, const struct json_value *node)
{
	const char *data = json_read_text(node, "data");

	if (!json_read_flag(node, "answered"))
		return false;
	return progress->is_rebuild
		   ? data[0] != '\0' && strcmp(data, progress->data) != 0
		   : json_read_number(node, "began_us") != progress->began_us;
}

static bool
is_under_way(const struct json_value *node)
{
	return !json_read_flag(node, "running") ||
	       !json_read_flag(node, "answered") ||
	       json_read_flag(node, "building");
}

static enum task_step
find_step(struct task_progress *progress, const struct json_value *database,
    const struct json_value *node)
{
	if (is_complete(progress, node)) {
		if (!json_read_flag(node, "receiving"))
			return TASK_BEGUN;
		return count_synchronous(database) >= progress->nsynchronous
			   ? TASK_DONE
			   : TASK_BACK;
	}
	return is_under_way(node) ? TASK_BEGUN : TASK_ASKED;
}

/* Reports a rebuild in steps of REPORT_PERCENT. */
static bool
has_build_advanced(struct task_progress *progress,
    const struct json_value *node, struct why *why)
{
	int percent = (int)json_read_number(node, "percent");

	if (!json_read_flag(node, "building") || percent <= 0 ||
	    percent < progress->percent + REPORT_PERCENT)
		return false;
	progress->percent = percent;
	why_set(why, "%s is rebuilt, %d %% done", progress->node, percent);
	return true;
}

static void
describe_step(const struct task_progress *progress, struct why *why)
{
	const char *node = progress->node;

	switch (progress->step) {
	case TASK_ASKED:
		break;
	case TASK_BEGUN:
		why_set(why, "%s is being %s", node,
		    progress->is_rebuild ? "rebuilt" : "restarted");
		break;
	case TASK_BACK:
		why_set(why, "%s streams from the primary again", node);
		break;
	case TASK_DONE:
		why_set(why, "%s is %s", node,
		    progress->is_rebuild ? "rebuilt" : "restarted");
		break;
	}
}

bool
task_progress_look(struct task_progress *progress,
    const struct json_value *database, struct why *ret_why)
{
	const struct json_value *node =
	    status_lookup_node(database, progress->node);
	enum task_step step;

	/* A missing report may be temporary. */
	if (node == NULL || !status_lookup_is_heard(node))
		return false;
	step = find_step(progress, database, node);
	if (step <= progress->step)
		return has_build_advanced(progress, node, ret_why);
	progress->step = step;
	describe_step(progress, ret_why);
	return true;
}

void
task_progress_awaited(const struct task_progress *progress, struct why *ret_why)
{
	if (progress->step == TASK_ASKED)
		why_set(ret_why, "waiting for %s to shut down", progress->node);
	else if (progress->step == TASK_BEGUN)
		why_set(ret_why,
		    "waiting for %s to stream from the primary again",
		    progress->node);
	else
		why_set(ret_why,
		    "waiting until as many standbys are synchronous as before");
}
