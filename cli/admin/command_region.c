/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "cli/admin/region_await.h"
#include "cli/arguments.h"
#include "cli/caller.h"
#include "cli/choice.h"
#include "cli/follow.h"
#include "cli/inquiry.h"
#include "cli/interrupt.h"
#include "cli/progress.h"
#include "cli/status/region_text.h"
#include "cli/subcommand.h"
#include "cli/summary.h"
#include "cli/table.h"
#include "cli/tell.h"
#include "cli/tool.h"
#include "lib/run.h"

/* A refusal may rest on a notice of a region that has just been lost, or on a
 * leader that is being replaced. */
#define REPEAT_MS 5000
/* The nodes' clocks, which name the copies, may differ by this much. */
#define SKEW_S 2

static const struct json_value *
region_of(const struct choice *choice)
{
	return json_read_member(choice->database, "region");
}

static bool
send_region_request(const struct choice *choice, enum request_region action,
    bool only_asks, struct why *why)
{
	struct moment until = moment_after(moment_now(), REPEAT_MS);
	static struct request request;
	bool ok;

	if (!choice_request(choice, REQUEST_REGION, "", &request, why))
		return false;
	request.action = action;
	request.flag = only_asks;
	caller_cause("region takeover", request.cause, sizeof(request.cause));
	progress_begin("waiting for the keepers to accept the request");
	do
		ok = inquiry_tell(&request, why);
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
	why_set(why, SUMMARY_DECLINED);
	return false;
}

/* True if a switch is in progress. It continues without the command that began
 * it. */
static bool
is_switching(const struct json_value *region)
{
	const struct json_value *other = json_read_member(region, "other");

	return json_read_flag(region, "leaving") ||
	       (strcmp(json_read_text(region, "stance"), "follows") == 0 &&
		   strcmp(json_read_text(other, "stance"), "follows") == 0 &&
		   json_read_number(region, "turn") >
		       json_read_number(other, "turn"));
}

static bool
switch_regions(const struct arguments *arguments, const struct choice *choice,
    struct why *why)
{
	return (is_switching(region_of(choice)) ||
		   send_region_request(
		       choice, REQUEST_REGION_SWITCH, false, why)) &&
	       region_await_switch(choice->name, arguments->timeout_s, why);
}

static bool
leads_without_doubt(const struct json_value *region)
{
	return json_read_flag(region, "leads") &&
	       json_read_flag(region, "confirmed");
}

/* Call this after the keeper has refused a takeover. Returns true if an
 * earlier, interrupted command has started one, and the region had no primary
 * yet when this command began. */
static bool
was_taking_over(const struct choice *choice)
{
	struct choice present;
	struct why ignored;
	bool leads;

	if ((leads_without_doubt(region_of(choice)) &&
		json_read_text(region_of(choice), "head")[0] != '\0') ||
	    !choice_make(choice->name, &present, &ignored))
		return false;
	leads = leads_without_doubt(region_of(&present));
	choice_drop(&present);
	return leads;
}

static bool
take_over(const struct arguments *arguments, const struct choice *choice,
    struct why *why)
{
	const char *other = json_read_text(
	    json_read_member(region_of(choice), "other"), "name");
	struct choice present;
	struct summary summary = { 0 };

	if (!send_region_request(choice, REQUEST_REGION_TAKEOVER, true, why))
		return was_taking_over(choice) &&
		       region_await_primary(
			   choice->name, arguments->timeout_s, why);
	if (!choice_make(choice->name, &present, why))
		return false;
	region_text_loss(region_of(&present), time(NULL), why);
	choice_drop(&present);
	table_say(stdout, why->text);
	table_say_format(stdout,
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
		    choice, REQUEST_REGION_TAKEOVER, false, why) ||
		   was_taking_over(choice)) &&
	       region_await_primary(choice->name, arguments->timeout_s, why);
}

/* Repeats the request, because another change of the record can displace it. */
static bool
record_return(const struct choice *choice, struct why *why)
{
	struct moment until = moment_after(moment_now(), REPEAT_MS);
	struct choice present;
	bool returns = false;

	while (!returns &&
	       send_region_request(choice, REQUEST_REGION_FOLLOW, false, why)) {
		why_set(why, "the keepers have not recorded the request");
		if (!follow_wait(until) ||
		    !choice_make(choice->name, &present, why))
			return false;
		returns = region_text_follows(present.database) &&
			  strcmp(json_read_text(region_of(&present), "stance"),
			      "replaced") != 0;
		choice_drop(&present);
	}
	return returns;
}

/* The other region's data would count as older than this cluster's last
 * restore, and would not be started. */
static bool
forget_restore(const struct choice *choice, struct why *why)
{
	const char *const argv[] = { "crm_resource", "--resource", choice->name,
		"--delete-parameter", "restored", NULL };
	static struct run tool;

	return tool_run(argv, &tool, why);
}

static bool
follow_other_region(const struct arguments *arguments,
    const struct choice *choice, struct why *why)
{
	const char *name = json_read_text(region_of(choice), "name");
	unsigned begun_s = (unsigned)time(NULL) - SKEW_S;
	const char *other = json_read_text(
	    json_read_member(region_of(choice), "other"), "name");
	struct summary summary = { 0 };

	if (!send_region_request(choice, REQUEST_REGION_FOLLOW, true, why))
		return false;
	table_say_format(stdout,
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
	       record_return(choice, why) && forget_restore(choice, why) &&
	       region_await_following(
		   choice->name, arguments->timeout_s, begun_s, why);
}

static const struct {
	const char *name;
	bool (*run)(const struct arguments *arguments,
	    const struct choice *choice, struct why *why);
} verbs[] = {
	{ "follow", follow_other_region },
	{ "switch", switch_regions },
	{ "takeover", take_over },
};

int
command_region(const struct arguments *arguments)
{
	const size_t nverbs = sizeof(verbs) / sizeof(verbs[0]);
	struct choice choice;
	struct why why;
	size_t i = 0;
	bool ok;

	while (i < nverbs && strcmp(arguments->operand, verbs[i].name) != 0)
		i++;
	if (i == nverbs) {
		why_set(&why, "region needs follow, switch or takeover");
		(void)tell_failure(&why);
		return STATUS_USAGE;
	}
	if (!choice_make(arguments->database, &choice, &why))
		return tell_failure(&why);
	why_set(&why,
	    "%s has no second region: set its parameter regions in both clusters",
	    choice.name);
	interrupt_advise(
	    "the keepers continue what was requested; " INTERRUPT_REPEAT);
	ok = region_of(&choice) != NULL &&
	     verbs[i].run(arguments, &choice, &why);
	choice_drop(&choice);
	return ok ? 0 : tell_failure(&why);
}
