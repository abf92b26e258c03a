/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/restore/restore_follow.h"

#include <stdio.h>
#include <string.h>

#include "cli/admin/primary_move.h"
#include "cli/cluster/pacemaker_state.h"
#include "cli/cluster/selection.h"
#include "cli/cluster/status_lookup.h"
#include "cli/driver.h"
#include "cli/restore/restore_observe.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "gauss/files/kept_copy.h"

#define ATTRIBUTE_MS 5000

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
		return primary_move_run(selection, REQUEST_FORCE, restore->node,
		    "restore", timeout_s, why);
	return false;
}

static struct driver_step
try_promotion(void *context, struct why *why)
{
	const struct restore *restore = context;
	struct driver_step step = { .verdict = DRIVER_WAIT,
		.timeout_ms = (int64_t)restore->order.timeout_s * 1000 };
	struct selection selection;

	if (!selection_open(restore->resource.name, &selection, why))
		return step;
	if (promote(restore, &selection, restore->order.timeout_s, why))
		step.verdict = DRIVER_DONE;
	selection_close(&selection);
	return step;
}

bool
restore_follow_promotion(struct restore *restore, struct why *why)
{
	struct why reason;

	if (driver_await("waiting for the restored database to start",
		try_promotion, restore, why))
		return true;
	if (pacemaker_find_exit_reason(
		restore->resource.name, restore->node, &reason))
		why_set(why, "the restored database does not run: %.400s",
		    reason.text);
	return false;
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

/* Nodes on which Pacemaker has not started the database are not waited for. */
static enum restore_rebuilds
find_progress(const struct restore *restore,
    const struct status_database *database, int *ret_percent,
    struct why *ret_why)
{
	const struct status_record *record = &database->record;
	const char *primary = record->primary.name;
	enum restore_rebuilds progress = REBUILDS_DONE;
	char buf[32], path[ATTRIBUTE_MAX];

	for (const struct status_node *node = database->nodes; node != NULL;
	     node = node->next) {
		const char *name = status_lookup_name(node, buf);

		if (!status_lookup_is_online(node) || !node->has_database ||
		    strcmp(name, primary) == 0)
			continue;
		if (node->receiving) {
			if (progress == REBUILDS_DONE)
				why_set(ret_why, "the standbys stream");
			continue;
		}
		if (node->building) {
			why_set(ret_why, "%s is being rebuilt", name);
			*ret_percent = status_lookup_percent(node);
			return REBUILDS_RUN;
		}
		if (!node->wants_build ||
		    find_copy(restore, name, path) != COPY_IMPOSSIBLE) {
			why_set(ret_why, "%s does not stream yet", name);
			progress = REBUILDS_AWAITED;
		} else if (progress == REBUILDS_DONE) {
			why_set(ret_why,
			    "%s cannot keep its former data, and waits: save the data if you need it, and run gaussha rebuild %s",
			    name, name);
			progress = REBUILDS_HELD;
		}
	}
	return progress;
}

void
restore_follow_rebuilds(
    const struct restore *restore, struct restore_progress *progress)
{
	struct selection selection;

	progress->rebuilds = REBUILDS_AWAITED;
	progress->percent = 0;
	if (!selection_open(
		restore->resource.name, &selection, &progress->awaited))
		return;
	why_set(&progress->awaited, "no standby is online");
	progress->rebuilds = find_progress(restore, selection.database,
	    &progress->percent, &progress->awaited);
	selection_close(&selection);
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
		language_print(stdout,
		    "%s: %sif there is room, its former data is kept in %s\n",
		    name, runs ? "" : "is rebuilt later; ", path);
		break;
	case COPY_KEPT:
		output_line_format(
		    stdout, "%s: its former data is in %s", name, value);
		break;
	case COPY_IMPOSSIBLE:
		language_print(stdout,
		    "%s: its former data could not be kept; its log says why\n",
		    name);
		break;
	}
}

void
restore_follow_print_kept(const struct restore *restore)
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
