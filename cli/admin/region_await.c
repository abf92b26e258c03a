/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/region_await.h"

#include <stdio.h>
#include <string.h>

#include "cli/choice.h"
#include "cli/follow.h"
#include "cli/progress.h"
#include "cli/status_lookup.h"
#include "cli/table.h"
#include "gauss/files/kept_directory.h"
#include "ocf/pacemaker.h"

#define ATTRIBUTE_MS 5000
#define BEGINS_MS    2000 /* until the keepers have received a request */

enum step { STEP_WAITS, STEP_WORKS, STEP_DONE, STEP_FAILED };

/* Describes the present step in *why. */
typedef enum step step_finder(const struct json_value *database,
    const struct json_value *region, struct why *why);

static int
copied_percent(const struct json_value *database)
{
	const struct json_value *node = json_read_first(database, "nodes");

	while (node != NULL && !(status_lookup_is_heard(node) &&
				   json_read_flag(node, "building")))
		node = node->next;
	return status_lookup_percent(node);
}

static bool
poll_steps(
    const char *name, step_finder *find, unsigned timeout_s, struct why *why)
{
	struct moment begun = moment_now(), since = begun;
	struct why printed = { "" };
	struct choice choice;
	enum step step;

	do {
		if (!choice_make(name, &choice, why))
			continue;
		step = find(choice.database,
		    json_read_member(choice.database, "region"), why);
		if (step != STEP_FAILED)
			progress_update(why->text,
			    step == STEP_WORKS ? copied_percent(choice.database)
					       : 0);
		choice_drop(&choice);
		if (step == STEP_FAILED &&
		    moment_between_ms(begun, moment_now()) >= BEGINS_MS)
			return false;
		if (step != STEP_FAILED && strcmp(printed.text, why->text) != 0)
			follow_print_progress(begun, why);
		printed = *why;
		if (step == STEP_DONE)
			return true;
		if (step == STEP_WORKS)
			since = moment_now();
	} while (follow_wait(moment_after(since, (int64_t)timeout_s * 1000)));
	why_prefix(
	    why, "not finished after %u s, see gaussha status", timeout_s);
	return false;
}

static bool
await_steps(
    const char *name, step_finder *find, unsigned timeout_s, struct why *why)
{
	bool ok;

	progress_begin_logged("waiting for the keepers to begin");
	ok = poll_steps(name, find, timeout_s, why);
	progress_end();
	return ok;
}

static enum step
find_switch_step(const struct json_value *database,
    const struct json_value *region, struct why *why)
{
	const struct json_value *other = json_read_member(region, "other");
	const char *name = json_read_text(other, "name");
	const char *head = json_read_text(other, "head");

	if (json_read_flag(region, "leaving")) {
		why_set(why, "%s",
		    status_lookup_primary(database) != NULL
			? "the other region prepares, then the primary is demoted"
			: "waiting until the other region has all commits");
		return STEP_WAITS;
	}
	if (json_read_flag(region, "leads")) {
		why_set(why,
		    "the switch was given up, and this region still leads: the other one did not answer, or did not get all commits");
		return STEP_FAILED;
	}
	if (strcmp(json_read_text(other, "stance"), "leads") != 0 ||
	    head[0] == '\0') {
		why_set(why,
		    "this region follows now: waiting for the other one's primary");
		return STEP_WAITS;
	}
	why_set(why, "%s leads, with the primary %s", name, head);
	return STEP_DONE;
}

bool
region_await_switch(const char *database, unsigned timeout_s, struct why *why)
{
	return await_steps(database, find_switch_step, timeout_s, why);
}

static enum step
find_takeover_step(const struct json_value *database,
    const struct json_value *region, struct why *why)
{
	const struct json_value *primary = status_lookup_primary(database);

	if (primary == NULL || !json_read_flag(region, "leads") ||
	    json_read_flag(primary, "has_grant")) {
		why_set(why, "waiting for the promotion");
		return STEP_WAITS;
	}
	why_set(why, "%s leads, with the primary %s",
	    json_read_text(region, "name"), json_read_text(primary, "name"));
	return STEP_DONE;
}

bool
region_await_primary(const char *database, unsigned timeout_s, struct why *why)
{
	return await_steps(database, find_takeover_step, timeout_s, why);
}

static enum step
find_follow_step(const struct json_value *database,
    const struct json_value *region, struct why *why)
{
	if (strcmp(json_read_text(region, "stance"), "follows") == 0) {
		why_set(why, "%s follows %s", json_read_text(region, "name"),
		    json_read_text(json_read_member(region, "other"), "name"));
		return STEP_DONE;
	}
	for (const struct json_value *node = json_read_first(database, "nodes");
	     node != NULL; node = node->next)
		if (status_lookup_is_heard(node) &&
		    json_read_flag(node, "building")) {
			why_set(why, "%s is being rebuilt",
			    json_read_text(node, "name"));
			return STEP_WORKS;
		}
	why_set(why, "waiting until all nodes stream");
	return STEP_WAITS;
}

/* The attribute may be from an earlier command; the name ends with its time. */
static void
print_kept(
    const char *database, const char *node, unsigned begun_s, bool is_done)
{
	char name[ATTRIBUTE_MAX], value[ATTRIBUTE_MAX],
	    oldest[KEPT_DIRECTORY_MAX];
	const size_t n = strlen(KEPT_DIRECTORY_NOT);
	const char *stamp;

	snprintf(name, sizeof(name), KEPT_DIRECTORY_ATTRIBUTE, database);
	if (!pacemaker_get_attribute(
		node, name, value, moment_after(moment_now(), ATTRIBUTE_MS)))
		return;
	kept_directory_name("", begun_s, oldest);
	stamp = strrchr(value, '.');
	if (strncmp(value, KEPT_DIRECTORY_NOT, n) == 0) {
		if (!is_done)
			table_say_format(stdout,
			    "%s: no copy can be kept: %s. Save its data, then run gaussha rebuild %s",
			    node, value + n, node);
	} else if (stamp != NULL && strcmp(stamp, oldest) >= 0) {
		table_say_format(stdout,
		    "%s: its former data is kept in %s until you delete it",
		    node, value);
	}
}

bool
region_await_following(
    const char *database, unsigned timeout_s, unsigned begun_s, struct why *why)
{
	bool is_done;
	struct choice choice;
	struct why ignored;

	is_done = await_steps(database, find_follow_step, timeout_s, why);
	if (!choice_make(database, &choice, &ignored))
		return is_done;
	for (const struct json_value *node =
		 json_read_first(choice.database, "nodes");
	     node != NULL; node = node->next)
		if (status_lookup_is_heard(node))
			print_kept(database, json_read_text(node, "name"),
			    begun_s, is_done);
	choice_drop(&choice);
	return is_done;
}
