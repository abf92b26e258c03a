/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/tolerate_node.h"

#include <string.h>

#include "cli/admin/corosync_change.h"
#include "cli/check/check_facts.h"
#include "cli/check/check_watchdog.h"
#include "cli/cluster/corosync_settings.h"
#include "cli/cluster/inquiry.h"
#include "cli/items.h"
#include "cli/remote/cluster_lock.h"
#include "cli/remote/envelope.h"

/*
 * Returns false and sets *why if the node would lose its usable watchdog with a
 * timeout of reset_s. Returns true for a node that has no usable watchdog
 * anyway. The keeper changes to another device if necessary, unless the present
 * one cannot be stopped (nowayout).
 */
static bool
keeps_watchdog(const struct watchdog_survey *survey,
    const struct host_watchdog *present, unsigned reset_s, struct why *why)
{
	unsigned order[WATCHDOG_DEVICES_MAX];

	if (decide_watchdog_trust_order(
		survey, present->goal_s, present->limit_s, order, why) == 0)
		return true;
	for (unsigned i = 0; i < survey->n; i++)
		if (survey->devices[i].is_keepers &&
		    survey->devices[i].is_nowayout &&
		    decide_watchdog_trust(&survey->devices[i],
			survey->is_virtual, reset_s, why) != TRUST_GIVEN)
			return false;
	return decide_watchdog_trust_order(
		   survey, reset_s, reset_s, order, why) > 0;
}

bool
decide_tolerate_node(const struct check_facts *facts, unsigned seconds,
    unsigned reset_s, struct why *why)
{
	unsigned sbd_s = facts->corosync.sbd_watchdog_s;
	struct why cause;

	if (!facts->cluster.is_there)
		return why_fail(
		    why, "Pacemaker does not answer: run pcs cluster start");
	if (facts->corosync.refusal.text[0] != '\0')
		return why_fail(why, "corosync.conf has an error: %s",
		    facts->corosync.refusal.text);
	if (sbd_s != 0 && sbd_s <= seconds)
		return why_fail(why,
		    "SBD resets a node that stalls for %u s: raise SBD_WATCHDOG_TIMEOUT first",
		    sbd_s);
	for (unsigned i = 0; i < facts->cluster.cib.ndatabases; i++) {
		const struct cib_database *of =
		    &facts->cluster.cib.databases[i];
		const struct watchdog_survey *survey =
		    strcmp(of->watchdog_device, WATCHDOG_DEFAULT) == 0
			? &facts->watchdog.survey
			: &facts->databases[i].watchdog.named;

		if (of->is_soft ||
		    keeps_watchdog(survey, &facts->watchdog, reset_s, &cause))
			continue;
		return why_fail(why,
		    "%.300s: choose a higher tolerance, or another watchdog",
		    cause.text);
	}
	return true;
}

static struct check_facts facts;

static bool
edit_text(const char *text, const void *seconds,
    char ret_text[COROSYNC_CONF_MAX], struct why *why)
{
	struct tolerance_timers timers =
	    tolerance_timers(*(const unsigned *)seconds);

	return corosync_conf_set_timers(text, &timers, ret_text, why);
}

static bool
try_tolerance(unsigned seconds, struct why *why)
{
	struct host_watchdog limits;

	why_set(why, "another gaussha command is running: wait until it ends");
	if (cluster_lock_is_taken())
		return false;
	check_observe_cluster(&facts.cluster);
	check_observe_watchdogs(&facts);
	watchdog_assume_tolerance(&limits, seconds);
	return decide_tolerate_node(&facts, seconds, limits.limit_s, why) &&
	       corosync_change_try(&facts.corosync, edit_text, &seconds, why);
}

static const struct json_row request_rows[] = {
	JSON_VALUE_ROW(tolerate_request, verb),
	JSON_VALUE_ROW(tolerate_request, seconds),
};
static const struct json_table request_table =
    JSON_TABLE(tolerate_request, request_rows);

static const struct json_row state_rows[] = {
	JSON_VALUE_ROW(tolerate_state, file_s),
	JSON_VALUE_ROW(tolerate_state, corosync_s),
	JSON_VALUE_ROW(tolerate_state, keeper_s),
};
static const struct json_table state_table =
    JSON_TABLE(tolerate_state, state_rows);

static bool
add_state(struct json *data, struct why *why)
{
	struct keeper_status status;

	if (!inquiry_status("", &status, why))
		return false;
	envelope_add_members(data, &state_table,
	    &(struct tolerate_state){ facts.corosync.file_complete_s,
		facts.corosync.complete_s, status.tolerance_s });
	keeper_status_free(&status);
	return true;
}

static bool
serve_part(const void *arguments, struct json *data, struct why *why)
{
	const struct tolerate_request *request = arguments;
	const char *verb = request->verb;
	unsigned seconds = (unsigned)request->seconds;

	if (!items_have("show try write", verb) ||
	    request->seconds < TOLERANCE_MIN_S ||
	    request->seconds > TOLERANCE_MAX_S)
		return why_fail(why, "the request is invalid");
	check_observe_corosync(&facts.corosync);
	if (!facts.corosync.runs)
		return why_fail(why, "Corosync does not answer");
	if (strcmp(verb, "try") == 0 && facts.corosync.complete_s != seconds &&
	    !try_tolerance(seconds, why))
		return false;
	if (strcmp(verb, "write") == 0 &&
	    !corosync_change_write(&facts.corosync, edit_text, &seconds, why))
		return false;
	return add_state(data, why);
}

const struct envelope_command tolerate_node_command = {
	.name = "tolerate",
	.timeout_s = 90,
	.arguments = &request_table,
	.data = &state_table,
	.serve = serve_part,
};
