/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/await_database.h"

#include <stdio.h>
#include <string.h>

#include "cli/cluster/inquiry.h"
#include "cli/cluster/pacemaker_state.h"
#include "cli/cluster/status_lookup.h"
#include "cli/driver.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "gauss/db_state.h"
#include "lib/text.h"
#include "lib/why.h"

bool
await_is_healthy(const struct status_node *node, struct awaited_state *state)
{
	struct why *why = &state->missing;
	char buf[32];
	const char *name = status_lookup_name(node, buf);

	if (!status_lookup_is_online(node))
		why_set(
		    why, "the keeper (gausshad) of %s does not answer", name);
	else if (node->building && node->percent > 0) {
		state->percent = (int)node->percent;
		why_set(why, "%s is being copied from the primary, %d%%", name,
		    state->percent);
	} else if (node->building)
		why_set(why, "%s is being copied from the primary", name);
	else if (!node->running) {
		why_set(why, "the database does not run on %s yet", name);
		TEXT_COPY(state->stopped, name);
	} else if (db_detail_parse(node->detail) ==
		   DETAIL_VERSION_NOT_MATCHED) {
		state->needs_repair = true;
		why_set(why,
		    "%s has another version of openGauss than the primary: install the same one there",
		    name);
	} else if (!node->answered || strcmp(node->db_state, "Normal") != 0)
		why_set(why, "the database on %s does not answer as Normal yet",
		    name);
	else if (!status_lookup_is_primary(node) && !node->receiving)
		why_set(why, "the standby on %s does not stream yet", name);
	else
		return true;
	return false;
}

bool
await_is_safe(
    const struct status_database *database, struct awaited_state *state)
{
	struct why *why = &state->missing;
	const struct status_outlook *outlook = &database->outlook;

	if (status_lookup_primary(database) == NULL)
		why_set(why, "there is no primary yet");
	else if (!outlook->safe)
		why_set(why, "no standby could take over yet: %.400s",
		    outlook->sentence);
	else
		return true;
	state->is_settling = true;
	return false;
}

void
await_read_state(enum plan_await what, const struct status_database *database,
    struct awaited_state *ret_state)
{
	const struct status_node *node =
	    database != NULL ? database->nodes : NULL;
	struct why *why = &ret_state->missing;

	*ret_state = (struct awaited_state){ .is_reached = false };
	if (database == NULL) {
		why_set(why, "the keeper does not know the database yet");
	} else if (what == PLAN_AWAIT_PRIMARY) {
		const char *reason = database->promotion.why;

		ret_state->is_reached =
		    database->promotion.writable ||
		    why_fail(why, "writes wait: %s",
			reason[0] != '\0'
			    ? reason
			    : _("this node is not the primary yet"));
	} else {
		while (node != NULL && await_is_healthy(node, ret_state))
			node = node->next;
		ret_state->is_reached =
		    node == NULL && (what == PLAN_AWAIT_STANDBYS ||
					await_is_safe(database, ret_state));
	}
}

#define PRIMARY_MS 60000
/*
 * How long to wait for the standbys after their rebuild has last made progress.
 * After a timeout the rebuild continues without this command.
 */
#define STANDBYS_MS 300000

struct database_wait {
	const char *name;
	await_reader *reader;
	const void *context;
	int64_t ms;
	struct awaited_state state;
	struct why printed;
};

static struct driver_step
poll_database(void *context, struct why *why)
{
	struct database_wait *wait = context;
	struct awaited_state *now = &wait->state;
	SCOPED_STATUS status = { 0 };
	struct why reason;

	*now = (struct awaited_state){ .is_reached = false };
	if (inquiry_status(wait->name, &status, &now->missing))
		wait->reader(wait->context, status.databases, now);
	if (now->stopped[0] != '\0' &&
	    pacemaker_find_exit_reason(wait->name, now->stopped, &reason)) {
		now->needs_repair = true;
		why_set(&now->missing,
		    "the database does not run on %s: %.400s", now->stopped,
		    reason.text);
	}
	if (now->is_reached)
		return DRIVER_STEP(DRIVER_DONE);
	*why = now->missing;
	/*
	 * Replace the keeper's explanation of why no standby could take over
	 * yet. It would sound like a fault, although that state is normal just
	 * after a start.
	 */
	if (now->is_settling)
		why_set(why, "waiting until a standby is ready to take over");
	/* Cut off the percentage after the comma, because the progress bar
	 * shows it. */
	if (now->percent > 0 && progress_is_live())
		why->text[strcspn(why->text, ",")] = '\0';
	/*
	 * Print the text as a line of its own if there is no live progress
	 * line, or if the text suggests a repair, which may be too long for the
	 * progress line.
	 */
	if (strcmp(wait->printed.text, why->text) != 0 &&
	    (!progress_is_live() || now->needs_repair)) {
		output_line_format(stdout, "#   %s", why->text);
		(void)fflush(stdout);
	}
	wait->printed = *why;
	return DRIVER_STEP(
	    DRIVER_WAIT, .timeout_ms = wait->ms, .percent = now->percent);
}

bool
await_database_until(const char *name, await_reader *reader,
    const void *context, int64_t ms, struct why *why)
{
	struct database_wait wait = {
		.name = name, .reader = reader, .context = context, .ms = ms
	};

	if (driver_await(
		_("waiting for the database"), poll_database, &wait, why))
		return true;
	*why = wait.state.missing;
	return false;
}

static void
read_state(const void *context, const struct status_database *database,
    struct awaited_state *ret_state)
{
	await_read_state(
	    *(const enum plan_await *)context, database, ret_state);
}

bool
await_database(const char *name, enum plan_await what, struct why *why)
{
	return what == PLAN_AWAIT_NOTHING ||
	       await_database_until(name, read_state, &what,
		   what == PLAN_AWAIT_PRIMARY ? PRIMARY_MS : STANDBYS_MS, why);
}
