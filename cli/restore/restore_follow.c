/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/restore/restore_follow.h"

#include <stdio.h>
#include <string.h>

#include "cli/admin/ask_promotion.h"
#include "cli/choice.h"
#include "cli/failure_reason.h"
#include "cli/follow.h"
#include "cli/progress.h"
#include "cli/restore/restore_observe.h"
#include "cli/status_lookup.h"
#include "cli/table.h"
#include "gauss/files/kept_directory.h"

#define ATTRIBUTE_MS 5000

static struct moment
after_s(unsigned seconds)
{
	return moment_after(moment_now(), (int64_t)seconds * 1000);
}

/* Returns true if there is a primary, or this node has become it. */
static bool
promote(const struct restore *restore, const struct choice *choice,
    unsigned timeout_s, struct why *why)
{
	const struct json_value *record =
	    json_read_member(choice->database, "record");
	const char *last =
	    json_read_text(json_read_member(record, "primary"), "name");
	const struct json_value *self =
	    status_lookup_node(choice->database, restore->node);

	if (status_lookup_primary(choice->database) != NULL)
		return true;
	if (!decide_restore_may_force(restore->mark.term,
		(uint64_t)json_read_number(record, "term"),
		strcmp(last, restore->node) == 0))
		why_set(why,
		    "there is no primary, and %s was the primary after the restore: see gaussha status",
		    last);
	else if (self == NULL || !status_lookup_answers(self))
		why_set(why, "the restored database does not answer");
	else
		return ask_promotion(choice, REQUEST_FORCE, restore->node,
		    "restore", timeout_s, why);
	return false;
}

bool
restore_follow_promotion(
    const struct restore *restore, unsigned timeout_s, struct why *why)
{
	struct moment until = after_s(timeout_s);
	struct choice choice;
	struct why reason;
	bool ok = false;

	progress_begin_logged("waiting for the restored database to start");
	do {
		if (!choice_make(restore->resource.name, &choice, why))
			continue;
		ok = promote(restore, &choice, timeout_s, why);
		choice_drop(&choice);
	} while (!ok && follow_wait(until));
	progress_end();
	if (!ok &&
	    failure_reason_find(restore->resource.name, restore->node, &reason))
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
find_progress(const struct restore *restore, const struct json_value *database,
    int *ret_percent, struct why *ret_why)
{
	const struct json_value *record = json_read_member(database, "record");
	const char *primary =
	    json_read_text(json_read_member(record, "primary"), "name");
	enum progress progress = PROGRESS_DONE;
	char buf[32], path[ATTRIBUTE_MAX];

	for (const struct json_value *node = json_read_first(database, "nodes");
	     node != NULL; node = node->next) {
		const char *name = status_lookup_name(node, buf);

		if (!status_lookup_is_heard(node) ||
		    !json_read_flag(node, "has_database") ||
		    strcmp(name, primary) == 0 ||
		    json_read_flag(node, "receiving"))
			continue;
		if (json_read_flag(node, "building")) {
			why_set(ret_why, "%s is being rebuilt", name);
			*ret_percent = status_lookup_percent(node);
			return PROGRESS_BUILDS;
		}
		if (!json_read_flag(node, "wants_build") ||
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
print_kept(const struct restore *restore, const struct json_value *node)
{
	char path[KEPT_DIRECTORY_MAX], value[ATTRIBUTE_MAX], buf[32];
	const char *name = status_lookup_name(node, buf);
	const bool runs =
	    json_read_flag(node, "running") && status_lookup_is_heard(node);

	switch (find_copy(restore, name, value)) {
	case COPY_UNKNOWN:
		kept_directory_name(
		    restore->present.datadir, restore->mark.time_s, path);
		printf(
		    "%s: %sif there is room, its former data is kept in %s\n",
		    name, runs ? "" : "is rebuilt later; ", path);
		break;
	case COPY_KEPT:
		table_say_format(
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
	struct choice choice;
	struct why why;
	char buf[32];

	if (!choice_make(restore->resource.name, &choice, &why))
		return;
	for (const struct json_value *node =
		 json_read_first(choice.database, "nodes");
	     node != NULL; node = node->next)
		if (strcmp(status_lookup_name(node, buf), restore->node) != 0)
			print_kept(restore, node);
	choice_drop(&choice);
}

bool
restore_follow_rebuilds(
    const struct restore *restore, unsigned timeout_s, struct why *why)
{
	struct moment begun = moment_now(), until = after_s(timeout_s);
	enum progress progress = PROGRESS_WAITS;
	struct why printed = { "" };
	struct choice choice;

	progress_begin_logged("waiting for the standbys");
	do {
		int percent = 0;

		if (!choice_make(restore->resource.name, &choice, why))
			continue;
		progress =
		    find_progress(restore, choice.database, &percent, why);
		progress_update(why->text, percent);
		choice_drop(&choice);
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
