/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/cib/monitor_watch.h"

#include <inttypes.h>

#include "keeper/keeper.h"
#include "lib/log.h"
#include "ocf/pacemaker.h"

/* Returns the time without a monitor after which the monitor counts as lost. It
 * allows for one monitor being skipped while Pacemaker is busy. */
static int64_t
limit_ms(const struct monitor_watch *watch)
{
	if (watch->interval_s == 0)
		return LOST_MONITOR_UNKNOWN_MS;
	return LOST_MONITOR_LEAST_MS + (int64_t)watch->interval_s * 2 * 1000;
}

enum lost_monitor
decide_lost_monitor(const struct database *database, struct moment now)
{
	const struct monitor_watch *watch = &database->monitor_watch;
	bool is_primary = observer_sees_primary(database);

	/* Without a primary, a failover may be running. */
	if ((!is_primary && !observer_sees_standby(database)) ||
	    !region_state_has_primary_or_follows(database, now) ||
	    moment_between_ms(watch->since, now) < limit_ms(watch))
		return LOST_MONITOR_NOT;
	if (!moment_is_due(
		watch->managed_since, LOST_MONITOR_CONFIRMED_MS, now))
		return LOST_MONITOR_SUSPECTED;
	return is_primary || watch->was_refreshed ? LOST_MONITOR_REPORTED
						  : LOST_MONITOR_REFRESHED;
}

#define TOOLS_MS 20000
#define AGAIN_MS 60000
/* If the keeper did not run for this long, for example in a paused virtual
 * machine, Pacemaker could not run a monitor either. */
#define PAUSED_MS 5000

void
monitor_watch_on_monitor(
    struct database *database, unsigned interval_s, struct moment now)
{
	struct monitor_watch *watch = &database->monitor_watch;

	if (watch->was_refreshed || watch->is_lost)
		log_info("%s: Pacemaker monitors the database again",
		    database->name);
	watch->interval_s = interval_s;
	watch->since = now;
	watch->managed_since = MOMENT_UNSET;
	watch->was_refreshed = false;
	watch->is_lost = false;
}

static bool
should_be_monitored(const struct database *database)
{
	const char *node = database->registration.node;
	const struct snapshot_status *status = snapshot_current_status(
	    database->keeper, database->monitor_watch.queried_at);

	return snapshot_is_online(status, node) &&
	       snapshot_maintenance(status, database->name, node) ==
		   MAINTENANCE_OFF;
}

/* Runs in a child process, because Pacemaker's tools may be slow. */
static bool
refresh_resource(const void *subject)
{
	const struct database *database = subject;
	struct why why;

	if (pacemaker_refresh_resource(database->name,
		database->registration.node, moment_in(TOOLS_MS), &why))
		return true;
	log_warning(
	    "%s: crm_resource --refresh failed: %s", database->name, why.text);
	return false;
}

static void
on_snapshot(struct database *database, struct moment now)
{
	struct monitor_watch *watch = &database->monitor_watch;
	bool was_lost = watch->is_lost;
	enum lost_monitor verdict;

	/* If Pacemaker is not expected to monitor the database now, as in
	 * maintenance mode, restart the wait for a monitor. */
	if (!should_be_monitored(database)) {
		watch->since = now;
		watch->managed_since = MOMENT_UNSET;
	} else if (!moment_is_set(watch->managed_since)) {
		watch->managed_since = now;
	}
	verdict = decide_lost_monitor(database, now);
	watch->is_lost = verdict > LOST_MONITOR_SUSPECTED;
	if (watch->is_lost && !was_lost)
		log_warning(
		    "%s: Pacemaker has not monitored the database for %" PRId64
		    " s",
		    database->name,
		    moment_between_ms(watch->since, now) / 1000);
	if (verdict != LOST_MONITOR_REFRESHED)
		return;
	log_info(
	    "%s: refreshing the resource, so that Pacemaker starts the monitor again",
	    database->name);
	watch->was_refreshed = true;
	database->keeper->io->background_task_begin(
	    &watch->tool, refresh_resource, database, NULL, NULL);
}

void
monitor_watch_tick(struct database *database, struct moment now)
{
	struct monitor_watch *watch = &database->monitor_watch;
	bool was_paused = moment_between_ms(watch->ticked_at, now) >= PAUSED_MS;
	int64_t again_ms =
	    watch->is_lost ? AGAIN_MS : LOST_MONITOR_CONFIRMED_MS;

	watch->ticked_at = now;
	if (was_paused || !database->is_registered ||
	    !observer_sees(database) ||
	    database->grant != DATABASE_GRANT_NONE) {
		watch->since = now;
		watch->managed_since = MOMENT_UNSET;
		watch->is_lost = watch->is_querying = false;
		return;
	}
	if (decide_lost_monitor(database, now) == LOST_MONITOR_NOT) {
		watch->is_querying = false;
	} else if (watch->is_querying) {
		watch->is_querying = snapshot_is_pending(
		    database->keeper, SNAPSHOT_STATUS, watch->queried_at);
		if (!watch->is_querying)
			on_snapshot(database, now);
	} else if (moment_between_ms(watch->queried_at, now) >= again_ms &&
		   !background_task_is_under_way(&watch->tool)) {
		watch->queried_at = now;
		watch->is_querying = true;
		snapshot_want(database->keeper, SNAPSHOT_STATUS, now);
	}
}

void
monitor_watch_why(
    const struct database *database, struct moment now, struct why *ret_why)
{
	const struct monitor_watch *watch = &database->monitor_watch;

	why_set(ret_why, "%s", "");
	if (watch->is_lost)
		why_set(ret_why,
		    "Pacemaker has not monitored the database of %s for %" PRId64
		    " s",
		    database->registration.node,
		    moment_between_ms(watch->since, now) / 1000);
}
