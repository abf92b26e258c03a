/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/surveys.h"

#include <stdio.h>
#include <string.h>

#include "cli/follow.h"
#include "cli/inquiry.h"
#include "cli/output.h"
#include "cli/progress.h"
#include "cli/selection.h"
#include "cli/status_lookup.h"
#include "lib/why.h"

#define TIMEOUT_MS  20000
#define ANNOUNCE_MS 1500
#define NODES_MAX   16

struct seen {
	char name[64];
	int64_t number; /* the keeper's number of its last survey */
	unsigned nnew;
};

static struct seen *
find_seen(struct seen seen[NODES_MAX], const struct status_node *node)
{
	const char *name = node->name;

	for (unsigned i = 0; i < NODES_MAX; i++) {
		if (seen[i].name[0] == '\0') {
			snprintf(
			    seen[i].name, sizeof(seen[i].name), "%.63s", name);
			seen[i].number = node->survey;
		}
		if (strcmp(seen[i].name, name) == 0)
			return &seen[i];
	}
	return NULL;
}

/* Returns true until the node has reported two new surveys, that is, two checks
 * of its configuration files.  The first may have started before the last
 * change of a file. */
static bool
is_waited_for(struct seen seen[NODES_MAX], const struct status_node *node)
{
	struct seen *of;
	int64_t number = node->survey;

	if (!status_lookup_is_online(node) || !node->running ||
	    !node->has.survey)
		return false;
	of = find_seen(seen, node);
	if (of == NULL)
		return false;
	of->nnew += of->number != number;
	of->number = number;
	return of->nnew < 2;
}

/* Requests that the keepers check the configuration files immediately.  Keepers
 * before 0.5.0 ignore this, but check the files every few seconds. */
static void
ask_for_surveys(const char *database)
{
	static struct request request;
	struct why why;

	if (!inquiry_make(REQUEST_STATUS, database, &request, &why))
		return;
	request.flag = true;
	(void)inquiry_send(&request, &why);
}

void
surveys_await(const char *database)
{
	struct seen seen[NODES_MAX] = { 0 };
	struct moment until = moment_after(moment_now(), TIMEOUT_MS);
	struct selection selection;
	struct moment begun = moment_now();
	bool waits, is_announced = false;
	struct why why;

	progress_begin("waiting for the settings of all nodes");
	do {
		if (!selection_open(database, &selection, &why))
			break;
		waits = false;
		for (const struct status_node *node = selection.database->nodes;
		     node != NULL; node = node->next)
			waits |= is_waited_for(seen, node);
		selection_close(&selection);
		/* Repeated, because a keeper takes one request a second. */
		if (waits)
			ask_for_surveys(database);
		if (waits && !is_announced &&
		    moment_between_ms(begun, moment_now()) >= ANNOUNCE_MS) {
			output_line(stdout,
			    "reading the settings of all nodes, which takes some seconds");
			is_announced = true;
		}
	} while (waits && follow_wait(until));
	progress_end();
}
