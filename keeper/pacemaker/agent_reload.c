/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/pacemaker/agent_reload.h"

#include <stdio.h>

#include "keeper/database.h"
#include "keeper/keeper.h"
#include "lib/log.h"
#include "lib/run.h"
#include "lib/why.h"

/* If no monitor has started by then, Pacemaker will not start one soon. */
#define LIMIT_MS 10000
/* Time between a monitor's registration and the arrival of its result in the
 * CIB. */
#define RECORDED_MS 1500
/* Time from a change of the configuration until all keepers know about the
 * primary's reload, on a busy host. */
#define KNOWN_MS 2000
/* A script that changes the configuration continuously must not delay the
 * attributes forever. */
#define CHANGES_MS 20000

void
agent_reload_on_registration(
    struct agent_reload *agent_reload, bool is_reload, struct moment now)
{
	if (is_reload)
		*agent_reload = (struct agent_reload){ .reloaded_at = now };
	else if (!moment_is_set(agent_reload->monitored_at))
		agent_reload->monitored_at = now;
}

bool
agent_reload_is_under_way(
    const struct agent_reload *agent_reload, struct moment now)
{
	if (!moment_is_recent(agent_reload->reloaded_at, LIMIT_MS, now))
		return false;
	return !moment_is_set(agent_reload->monitored_at) ||
	       moment_between_ms(agent_reload->monitored_at, now) < RECORDED_MS;
}

void
agent_reload_on_change(struct agent_reload_changes *changes, struct moment now)
{
	if (!moment_is_recent(changes->last_at, KNOWN_MS, now))
		changes->first_at = now;
	changes->last_at = now;
}

bool
agent_reload_may_follow(
    const struct agent_reload_changes *changes, struct moment now)
{
	return moment_is_recent(changes->last_at, KNOWN_MS, now) &&
	       moment_between_ms(changes->first_at, now) < CHANGES_MS;
}

/*
 * The keeper removes the entry of the CIB that would turn a reload into a
 * restart.
 */

#define SOON_MS     1000
#define CHANGING_MS 10000
#define LATER_MS    10000

void
decide_probe_record_path(const char *node, char ret_path[PROBE_RECORD_PATH_MAX])
{
	snprintf(ret_path, PROBE_RECORD_PATH_MAX,
	    "/cib/status/node_state[@uname='%s']/lrm/lrm_resources"
	    "/lrm_resource[@provider='gaussha']"
	    "[lrm_rsc_op[@id=concat(../@id,'_last_0')]]"
	    "/lrm_rsc_op[@id=concat(../@id,'_last_failure_0') and "
	    "@operation='monitor' and @interval='0' and "
	    "(@rc-code='0' or @rc-code='8' or "
	    "@rc-code='190' or @rc-code='191')]",
	    node);
}

bool
decide_probe_record_search(int64_t action_ms, int64_t searched_ms)
{
	return searched_ms >= (action_ms < CHANGING_MS ? SOON_MS : LATER_MS);
}

#define TOOLS_MS 20000

void
reload_probe_record_on_action(struct database *database, struct moment now)
{
	database->probe_record.acted_at = now;
}

/* Runs in a child process, because Pacemaker's tools may be slow. Searches
 * first: unlike a query, a deletion is sent to all nodes even if it finds
 * nothing.  It removes one entry; the next search finds the others. */
static bool
remove_entry(const void *subject)
{
	const struct database *database = subject;
	struct moment deadline = moment_after(moment_now(), TOOLS_MS);
	char path[PROBE_RECORD_PATH_MAX];
	const char *const search[] = { "cibadmin", "--query", "--node-path",
		"--xpath", path, NULL };
	const char *const removal[] = { "cibadmin", "--delete", "--xpath", path,
		NULL };
	struct run query = { .argv = search, .deadline = deadline };
	struct run deletion = { .argv = removal, .deadline = deadline };
	struct why why;

	decide_probe_record_path(database->registration.node, path);
	if (!run(&query, NULL))
		return true;
	if (!run(&deletion, &why)) {
		log_warning(
		    "%s: a change of parameters may restart the database or its address, because Pacemaker's record of a probe cannot be removed: %s",
		    database->name, why.text);
		return false;
	}
	log_info(
	    "%s: removed Pacemaker's record of a probe that found the database or its address running, so that a change of parameters does not restart it",
	    database->name);
	return true;
}

void
reload_probe_record_tick(struct database *database, struct moment now)
{
	struct probe_record *record = &database->probe_record;

	if (!database->is_registered ||
	    background_task_is_under_way(&record->task) ||
	    agent_reload_is_under_way(&database->agent_reload, now) ||
	    !decide_probe_record_search(
		moment_between_ms(record->acted_at, now),
		moment_between_ms(record->searched_at, now)))
		return;
	record->searched_at = now;
	record->task.may_be_left = true;
	database->keeper->io->background_task_begin(
	    &record->task, remove_entry, database, NULL, NULL);
}
