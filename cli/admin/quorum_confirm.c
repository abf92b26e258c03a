/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/quorum_confirm.h"

#include <stdio.h>
#include <time.h>

#include "cli/arguments.h"
#include "cli/caller.h"
#include "cli/inquiry.h"
#include "cli/interrupt.h"
#include "cli/progress.h"
#include "cli/summary.h"
#include "cli/table.h"
#include "cli/tell.h"
#include "keeper/api/client.h"
#include "lib/why.h"

#define ANSWER_MS 5000
/* How long to wait until the keepers can decide again: gaussha-quorumd polls
 * the keeper a few times a second, and then the keepers have to form a new
 * group. */
#define ACTIVE_MS 15000
#define PAUSE_MS  200

static bool
request_off(const char *node, const struct qdevice_occasion *occasion,
    struct answer *ret_answer, struct why *why)
{
	static struct request request;

	if (!inquiry_make(REQUEST_OFF, "", &request, why) ||
	    !inquiry_name_node(node, &request, why))
		return false;
	if (occasion != NULL) {
		request.flag = true;
		request.occasion = *occasion;
		caller_cause(
		    "quorum confirm", request.cause, sizeof(request.cause));
	}
	if (client_ask(&request, moment_after(moment_now(), ANSWER_MS),
		ret_answer, NULL, 0, why) != CLIENT_ANSWERED)
		return false;
	if (ret_answer->kind == ANSWER_DONE)
		return true;
	why_set(why, "%s cannot be confirmed as off: %s", node,
	    ret_answer->why.text);
	return false;
}

static void
put_age(int64_t age_ms, char *ret_text, size_t size)
{
	time_t when = time(NULL) - (time_t)(age_ms / 1000);
	struct tm parts;

	if (localtime_r(&when, &parts) == NULL ||
	    strftime(ret_text, size, "%F %T", &parts) == 0)
		snprintf(ret_text, size, "?");
}

/* Prints what the administrator has to verify, and what happens if it is
 * wrong. */
static void
print_conditions(const char *node, const struct answer *answer)
{
	char last_seen[32], alone[32], line[512];

	put_age(answer->heard_ms, last_seen, sizeof(last_seen));
	put_age(answer->alone_ms, alone, sizeof(alone));
	snprintf(line, sizeof(line),
	    "%s was last heard at %s. Check the machine itself, not only the network. It must have been without power since before %s. If it ran longer, it may have served clients alone, and only it has their last commits: start it instead. If it still runs, both nodes may serve clients.",
	    node, last_seen, alone);
	table_say(stdout, line);
	(void)fflush(stdout);
}

static bool
is_confirmed(const struct arguments *arguments, const struct answer *answer,
    struct why *why)
{
	struct summary summary = { 0 };
	char alone[32], question[256];

	if (arguments->yes)
		return true;
	put_age(answer->alone_ms, alone, sizeof(alone));
	snprintf(question, sizeof(question),
	    "%s has been off since before %s? Type the name of the node:",
	    arguments->off, alone);
	summary_add(&summary, "Action", "this node continues without %s",
	    arguments->off);
	summary_add(&summary, "Nodes", "%s must have been off since before %s",
	    arguments->off, alone);
	summary_add(&summary, "Clients",
	    "may reach two primaries if %s still runs", arguments->off);
	summary_add(&summary, "Data",
	    "if %s ran longer, its last commits are lost", arguments->off);
	summary_add(&summary, "Undo", "none");
	if (summary_confirm(&summary, question, arguments->off))
		return true;
	why_set(why, SUMMARY_DECLINED);
	return false;
}

/* Returns true if all databases are in an active view, in which the keepers can
 * decide. */
static bool
is_active(struct why *why)
{
	struct json_document document;
	const struct json_value *database;
	bool all = false;

	if (!inquiry_document(REQUEST_STATUS, "", &document, why))
		return false;
	for (database = json_read_first(document.root, "databases");
	     database != NULL; database = database->next) {
		all = json_read_flag(
		    json_read_member(database, "view"), "active");
		if (!all)
			break;
	}
	json_read_close(&document);
	return all;
}

static bool
await_active(struct why *why)
{
	const struct timespec pause = { 0, PAUSE_MS * 1000000 };
	struct moment until = moment_after(moment_now(), ACTIVE_MS);
	bool ok;

	progress_begin("waiting for the quorum");
	while (
	    !(ok = is_active(why)) && moment_left_ms(until, moment_now()) > 0)
		(void)nanosleep(&pause, NULL);
	progress_end();
	if (ok)
		return true;
	why_set(why,
	    "this node still waits after %d s: if several nodes remain, run this on each of them for each missing node; the log of gaussha-quorumd shows what is missing",
	    ACTIVE_MS / 1000);
	return false;
}

int
quorum_confirm(const struct arguments *arguments)
{
	static struct answer answer;
	struct why why;

	if (!request_off(arguments->off, NULL, &answer, &why))
		return tell_failure(&why);
	print_conditions(arguments->off, &answer);
	interrupt_advise(INTERRUPT_UNCHANGED);
	if (!is_confirmed(arguments, &answer, &why))
		return tell_failure(&why);
	interrupt_advise(
	    "the confirmation may be in effect: see gaussha status");
	if (!request_off(arguments->off, &answer.occasion, &answer, &why) ||
	    !await_active(&why))
		return tell_failure(&why);
	printf("This node continues without %s.\n", arguments->off);
	return 0;
}
