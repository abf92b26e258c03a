/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_region.c - gaussha region switch, takeover and follow. Each sends a
 * request, and waits until it has taken effect.
 */
#include <inttypes.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "cli/arguments.h"
#include "cli/follow.h"
#include "cli/inquiry.h"
#include "cli/interrupt.h"
#include "cli/output.h"
#include "cli/progress.h"
#include "cli/selection.h"
#include "cli/status_lookup.h"
#include "cli/subcommand.h"
#include "cli/summary.h"
#include "cli/tool.h"
#include "gauss/files/kept_copy.h"
#include "lib/run.h"
#include "ocf/pacemaker.h"

#define ATTRIBUTE_MS 5000
#define BEGINS_MS    2000 /* until the keepers have received a request */

enum step { STEP_WAITS, STEP_WORKS, STEP_DONE, STEP_FAILED };

/* Describes the present step in *why. */
typedef enum step step_finder(const struct status_database *database,
    const struct status_region *region, struct why *why);

static int
copied_percent(const struct status_database *database)
{
	const struct status_node *node = database->nodes;

	while (
	    node != NULL && !(status_lookup_is_online(node) && node->building))
		node = node->next;
	return status_lookup_percent(node);
}

static bool
poll_steps(
    const char *name, step_finder *find, unsigned timeout_s, struct why *why)
{
	struct moment begun = moment_now(), since = begun;
	struct why printed = { "" };
	struct selection selection;
	enum step step;

	do {
		if (!selection_open(name, &selection, why))
			continue;
		step =
		    find(selection.database, &selection.database->region, why);
		if (step != STEP_FAILED)
			progress_update(
			    why->text, step == STEP_WORKS
					   ? copied_percent(selection.database)
					   : 0);
		selection_close(&selection);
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
find_switch_step(const struct status_database *database,
    const struct status_region *region, struct why *why)
{
	const struct status_side *other = &region->other;
	const char *name = other->name;
	const char *head = other->head;

	if (region->leaving) {
		why_set(why, "%s",
		    status_lookup_primary(database) != NULL
			? "the other region prepares, then the primary is demoted"
			: "waiting until the other region has all commits");
		return STEP_WAITS;
	}
	if (region->leads) {
		why_set(why,
		    "the switch was given up, and this region still leads: the other one did not answer, or did not get all commits");
		return STEP_FAILED;
	}
	if (strcmp(other->stance, "leads") != 0 || head[0] == '\0') {
		why_set(why,
		    "this region follows now: waiting for the other one's primary");
		return STEP_WAITS;
	}
	why_set(why, "%s leads, with the primary %s", name, head);
	return STEP_DONE;
}

/* Returns false and sets *why after a failure or timeout_s. */
static bool
region_await_switch(const char *database, unsigned timeout_s, struct why *why)
{
	return await_steps(database, find_switch_step, timeout_s, why);
}

static enum step
find_takeover_step(const struct status_database *database,
    const struct status_region *region, struct why *why)
{
	const struct status_node *primary = status_lookup_primary(database);

	if (primary == NULL || !region->leads || primary->has_grant) {
		why_set(why, "waiting for the promotion");
		return STEP_WAITS;
	}
	why_set(
	    why, "%s leads, with the primary %s", region->name, primary->name);
	return STEP_DONE;
}

static bool
region_await_primary(const char *database, unsigned timeout_s, struct why *why)
{
	return await_steps(database, find_takeover_step, timeout_s, why);
}

static enum step
find_follow_step(const struct status_database *database,
    const struct status_region *region, struct why *why)
{
	if (strcmp(region->stance, "follows") == 0) {
		why_set(why, "%s follows %s", region->name, region->other.name);
		return STEP_DONE;
	}
	for (const struct status_node *node = database->nodes; node != NULL;
	     node = node->next)
		if (status_lookup_is_online(node) && node->building) {
			why_set(why, "%s is being rebuilt", node->name);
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
			output_line_format(stdout,
			    "%s: no copy can be kept: %s. Save its data, then run gaussha rebuild %s",
			    node, value + n, node);
	} else if (stamp != NULL && strcmp(stamp, oldest) >= 0) {
		output_line_format(stdout,
		    "%s: its former data is kept in %s until you delete it",
		    node, value);
	}
}

/* The time does not count while a node is being rebuilt. Prints where the nodes
 * have kept their data since the time begun_s. */
static bool
region_await_following(
    const char *database, unsigned timeout_s, unsigned begun_s, struct why *why)
{
	bool is_done;
	struct selection selection;
	struct why ignored;

	is_done = await_steps(database, find_follow_step, timeout_s, why);
	if (!selection_open(database, &selection, &ignored))
		return is_done;
	for (const struct status_node *node = selection.database->nodes;
	     node != NULL; node = node->next)
		if (status_lookup_is_online(node))
			print_kept(database, node->name, begun_s, is_done);
	selection_close(&selection);
	return is_done;
}

/* A refusal may rest on a notice of a region that has just been lost, or on a
 * leader that is being replaced. */
#define REPEAT_MS 5000
/* The nodes' clocks, which name the copies, may differ by this much. */
#define SKEW_S 2

static const struct status_region *
region_of(const struct selection *selection)
{
	return &selection->database->region;
}

static bool
send_region_request(const struct selection *selection,
    enum request_region action, bool only_asks, struct why *why)
{
	struct moment until = moment_after(moment_now(), REPEAT_MS);
	static struct request request;
	bool ok;

	if (!selection_request(selection, REQUEST_REGION, "", &request, why))
		return false;
	request.action = action;
	request.flag = only_asks;
	inquiry_describe_caller(
	    "region takeover", request.cause, sizeof(request.cause));
	progress_begin("waiting for the keepers to accept the request");
	do
		ok = inquiry_send(&request, why);
	while (!ok && follow_wait(until));
	progress_end();
	return ok;
}

static bool
is_confirmed(const struct arguments *arguments, const struct summary *summary,
    const char *question, const char *name, struct why *why)
{
	char line[256];

	(void)fflush(stdout);
	snprintf(line, sizeof(line), "%s Type its name, %s:", question, name);
	if (arguments->yes || summary_confirm(summary, line, name))
		return true;
	return why_fail(why, SUMMARY_DECLINED);
}

/* True if a switch is in progress. It continues without the command that began
 * it. */
static bool
is_switching(const struct status_region *region)
{
	const struct status_side *other = &region->other;

	return region->leaving || (strcmp(region->stance, "follows") == 0 &&
				      strcmp(other->stance, "follows") == 0 &&
				      region->turn > other->turn);
}

static bool
switch_regions(const struct arguments *arguments,
    const struct selection *selection, struct why *why)
{
	return (is_switching(region_of(selection)) ||
		   send_region_request(
		       selection, REQUEST_REGION_SWITCH, false, why)) &&
	       region_await_switch(selection->name, arguments->timeout_s, why);
}

static bool
leads_without_doubt(const struct status_region *region)
{
	return region->leads && region->confirmed;
}

/* Call this after the keeper has refused a takeover. Returns true if an
 * earlier, interrupted command has started one, and the region had no primary
 * yet when this command began. */
static bool
was_taking_over(const struct selection *selection)
{
	struct selection present;
	struct why ignored;
	bool leads;

	if ((leads_without_doubt(region_of(selection)) &&
		region_of(selection)->head[0] != '\0') ||
	    !selection_open(selection->name, &present, &ignored))
		return false;
	leads = leads_without_doubt(region_of(&present));
	selection_close(&present);
	return leads;
}

#define TIME_MAX 40

/* Rounds down, so that no later time is claimed than is known. */
static const char *
time_before(time_t now, int64_t ms, char text[TIME_MAX])
{
	time_t then = now - (time_t)((ms + 999) / 1000);
	struct tm parts;

	if (localtime_r(&then, &parts) == NULL ||
	    strftime(text, TIME_MAX, "%F %T %Z", &parts) == 0)
		return "an unknown time";
	return text;
}

/* Describes which commits a takeover keeps, and which it may lose. */
static void
describe_loss(
    const struct status_region *region, time_t now, struct why *ret_text)
{
	const char *other = region->other.name;
	char complete[TIME_MAX], seen[TIME_MAX];

	if (region->leads)
		why_set(ret_text,
		    "This region has all of its own commits. If %s has taken over meanwhile, all commits since then are missing here.",
		    other);
	else if (!region->has.lag_ms)
		why_set(ret_text,
		    "It is not known which commits of %s are missing here: this keeper has not seen the leader catch up.",
		    other);
	else
		why_set(ret_text,
		    "All commits up to %s are here. Later ones may be lost: at least %" PRId64
		    " bytes of WAL, and all that %s has written since it was last seen, at %s.",
		    time_before(now, region->lag_ms, complete),
		    region->lag_bytes, other,
		    time_before(now, region->primary_seen_ms, seen));
}

static bool
take_over(const struct arguments *arguments, const struct selection *selection,
    struct why *why)
{
	const char *other = region_of(selection)->other.name;
	struct selection present;
	struct summary summary = { 0 };

	if (!send_region_request(selection, REQUEST_REGION_TAKEOVER, true, why))
		return was_taking_over(selection) &&
		       region_await_primary(
			   selection->name, arguments->timeout_s, why);
	if (!selection_open(selection->name, &present, why))
		return false;
	describe_loss(region_of(&present), time(NULL), why);
	selection_close(&present);
	output_line(stdout, why->text);
	output_line_format(stdout,
	    "If %s still runs, both regions accept writes until they reach each other.",
	    other);
	summary_add(
	    &summary, "Action", "this region takes over from %s", other);
	summary_add(&summary, "Nodes",
	    "if %s still runs, both regions accept writes", other);
	summary_add(&summary, "Clients", "must connect to this region");
	summary_add(&summary, "Data",
	    "commits that have not reached this region are lost");
	summary_add(&summary, "Undo",
	    "gaussha region follow in %s, then gaussha region switch here",
	    other);
	return is_confirmed(arguments, &summary, "Is the other region lost?",
		   other, why) &&
	       (send_region_request(
		    selection, REQUEST_REGION_TAKEOVER, false, why) ||
		   was_taking_over(selection)) &&
	       region_await_primary(selection->name, arguments->timeout_s, why);
}

/* Repeats the request, because another change of the record can displace it. */
static bool
record_return(const struct selection *selection, struct why *why)
{
	struct moment until = moment_after(moment_now(), REPEAT_MS);
	struct selection present;
	bool returns = false;

	while (!returns && send_region_request(
			       selection, REQUEST_REGION_FOLLOW, false, why)) {
		why_set(why, "the keepers have not recorded the request");
		if (!follow_wait(until) ||
		    !selection_open(selection->name, &present, why))
			return false;
		returns = status_lookup_follows_region(present.database) &&
			  strcmp(region_of(&present)->stance, "replaced") != 0;
		selection_close(&present);
	}
	return returns;
}

/* The other region's data would count as older than this cluster's last
 * restore, and would not be started. */
static bool
forget_restore(const struct selection *selection, struct why *why)
{
	const char *const argv[] = { "crm_resource", "--resource",
		selection->name, "--delete-parameter", "restored", NULL };
	static struct run tool;

	return tool_run(argv, &tool, why);
}

static bool
follow_other_region(const struct arguments *arguments,
    const struct selection *selection, struct why *why)
{
	const char *name = region_of(selection)->name;
	unsigned begun_s = (unsigned)time(NULL) - SKEW_S;
	const char *other = region_of(selection)->other.name;
	struct summary summary = { 0 };

	if (!send_region_request(selection, REQUEST_REGION_FOLLOW, true, why))
		return false;
	output_line_format(stdout,
	    "%s stops accepting writes and gets the data of %s. A node with rows that only this region has keeps its data directory as a copy, until you delete it.",
	    name, other);
	summary_add(&summary, "Action", "%s follows %s", name, other);
	summary_add(&summary, "Nodes", "all nodes of %s become standbys", name);
	summary_add(&summary, "Clients", "must connect to %s to write", other);
	summary_add(&summary, "Data",
	    "is replaced; rows that only %s has stay in a kept copy", name);
	summary_add(
	    &summary, "Undo", "none; gaussha copy open reads a kept copy");
	return is_confirmed(arguments, &summary,
		   "Replace the data of this region?", name, why) &&
	       record_return(selection, why) &&
	       forget_restore(selection, why) &&
	       region_await_following(
		   selection->name, arguments->timeout_s, begun_s, why);
}

static const struct {
	const char *name;
	bool (*run)(const struct arguments *arguments,
	    const struct selection *selection, struct why *why);
} verbs[] = {
	{ "follow", follow_other_region },
	{ "switch", switch_regions },
	{ "takeover", take_over },
};

int
command_region(const struct arguments *arguments)
{
	const size_t nverbs = sizeof(verbs) / sizeof(verbs[0]);
	struct selection selection;
	struct why why;
	size_t i = 0;
	bool ok;

	while (i < nverbs && strcmp(arguments->operand, verbs[i].name) != 0)
		i++;
	if (i == nverbs) {
		why_set(&why, "region needs follow, switch or takeover");
		(void)output_failure(&why);
		return STATUS_USAGE;
	}
	if (!selection_open(arguments->database, &selection, &why))
		return output_failure(&why);
	/* The keeper gets the parameter from the agent. */
	if (selection.database->registered)
		why_set(&why,
		    "%s has no second region: set its parameter regions in both clusters",
		    selection.name);
	else
		why_set(&why,
		    "Pacemaker has not started %s on this node: wait for that, or use another node",
		    selection.name);
	interrupt_advise(
	    "the keepers continue what was requested; " INTERRUPT_REPEAT);
	ok = selection.database->has.region &&
	     verbs[i].run(arguments, &selection, &why);
	selection_close(&selection);
	return ok ? 0 : output_failure(&why);
}
