/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/follow.h"

#include <glib.h>
#include <stdio.h>

#include "cli/cluster/selection.h"
#include "cli/cluster/status_lookup.h"
#include "cli/driver.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "lib/why.h"
#include "protocol/keeper_calls.h"

#define SILENT_MS 5000

static struct moment last_printed;

void
follow_print_progress(struct moment begun, const struct why *why)
{
	int64_t ms = moment_between_ms(begun, moment_now());

	printf("%3lld.%01lld s  ", (long long)(ms / 1000),
	    (long long)(ms % 1000 / 100));
	output_line(stdout, why->text);
	(void)fflush(stdout);
	last_printed = moment_now();
}

/*
 * The interval between progress lines grows during a long wait, such as a
 * rebuild.
 */
bool
follow_is_silent(struct moment begun)
{
	int64_t waited_ms = moment_between_ms(begun, moment_now());
	int64_t silent_ms = moment_between_ms(last_printed, moment_now());

	return waited_ms >= SILENT_MS && silent_ms >= SILENT_MS &&
	       silent_ms >= waited_ms / 4;
}

void
follow_show_awaited(struct moment begun, const struct why *awaited, int percent)
{
	progress_update(awaited->text, percent);
	if (!progress_is_live() && follow_is_silent(begun))
		follow_print_progress(begun, awaited);
}

/* Keeps waiting if the keeper does not answer, because that may be temporary.
 */
bool
follow_move(struct move_progress *move, enum move_step target, const char *name,
    unsigned timeout_s, struct why *why)
{
	const struct status_database *database;
	struct moment deadline;

	if (!moment_is_set(move->begun))
		move->begun = moment_now();
	deadline =
	    driver_deadline((int64_t)timeout_s * 1000 -
			    moment_between_ms(move->begun, moment_now()));
	progress_begin("waiting for the keeper (gausshad) to answer");
	do {
		database = selection_peek(name, why);
		if (database != NULL &&
		    !move_progress_update(move, database, why)) {
			move_progress_awaited(move, database, why);
			follow_show_awaited(move->begun, why, 0);
		} else if (database != NULL && move->step != MOVE_FAILED) {
			follow_print_progress(move->begun, why);
		}
	} while (move->step < target && driver_again(deadline, FOLLOW_POLL_MS));
	progress_end();
	if (move->step < target && database != NULL)
		why_set(why,
		    "not done after %u s, but still in progress: see gaussha status",
		    timeout_s);
	return move->step >= target && move->step != MOVE_FAILED;
}

#define SURVEYS_MS  20000
#define ANNOUNCE_MS 1500

struct seen {
	/* Sequence number of the node's last check of its files. */
	int64_t number;
	unsigned nnew;
};

/* Returns true until the node has reported two new surveys, that is, two checks
 * of its configuration files.  The first may have started before the last
 * change of a file. */
static bool
is_waited_for(GHashTable *seen, const struct status_node *node)
{
	struct seen *of = g_hash_table_lookup(seen, node->name);

	if (!status_lookup_runs(node) || !node->has.survey)
		return false;
	if (of == NULL) {
		of = g_new0(struct seen, 1);
		g_hash_table_insert(seen, g_strdup(node->name), of);
	} else
		of->nnew += (uint8_t)(node->survey - of->number);
	of->number = node->survey;
	return of->nnew < 2;
}

void
follow_surveys(const char *name)
{
	/* A struct seen for each node's name. */
	g_autoptr(GHashTable) seen =
	    g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
	const struct moment deadline = driver_deadline(SURVEYS_MS);
	struct moment unannounced = moment_now();
	struct why why;

	progress_begin("waiting for the settings of all nodes");
	do {
		const struct status_database *database =
		    selection_peek(name, &why);
		bool waits = false;

		EACH_ELEMENT (node, database != NULL ? database->nodes : NULL)
			waits |= is_waited_for(seen, node);
		if (!waits)
			break;
		/* The request is repeated, because a keeper accepts only one
		 * per second. */
		(void)keeper_survey(name, &why);
		if (moment_is_due(unannounced, ANNOUNCE_MS, moment_now())) {
			output_line(stdout,
			    "reading the settings of all nodes, which takes some seconds");
			unannounced = MOMENT_UNSET;
		}
	} while (driver_again(deadline, FOLLOW_POLL_MS));
	progress_end();
}
