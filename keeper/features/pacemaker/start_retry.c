/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/pacemaker/start_retry.h"

#include "keeper/features/pacemaker/score_facts.h"
#include "keeper/keeper.h"
#include "lib/log.h"
#include "lib/why.h"
#include "ocf/pacemaker.h"

#define TOOLS_MS 20000

void
start_retry_on_registration(
    struct database *database, const struct request *request, struct moment now)
{
	struct start_retry *retry = &database->start_retry;

	/* Forget a failed start only at a monitor or a new start. Other actions
	 * prove nothing: Pacemaker may run a demote between the failed start
	 * and the stop. */
	if (request->registers.monitor_s > 0 || !database->is_registered)
		retry->failed_at = MOMENT_UNSET;
	if (request->registers.monitor_s == 0 &&
	    request->registration->sick[0] != '\0') {
		retry->failed_at = now;
		retry->took_ms = moment_between_ms(retry->registered_at, now);
	}
	retry->registered_at = now;
}

/* True if there is no primary, or it has too few synchronous standbys. False if
 * no start could end the wait, as without a majority, and before the first
 * promotion, when there are no clients yet. */
static bool
do_clients_wait(const struct database *database, struct moment now)
{
	const struct record *record = view_record(&database->view);
	const struct rule *rule;

	if (record == NULL || record->paused || !region_state_leads(database))
		return false;
	rule = record_last_rule(record);
	if (rule == NULL)
		return false;
	for (unsigned i = 0; i < rule->ngroups; i++)
		if (PEERS_COUNT(report, &database->peers, now,
			report->answered && report->receiving &&
			    rule_group_find(&rule->groups[i], report->node) !=
				NULL) < rule->groups[i].k)
			return true;
	return peers_primary(&database->peers, now) == NULL;
}

/*
 * Returns true if another node might take over with a loss that max_lag_bytes
 * allows. This keeper cannot be sure, because only a keeper that has the
 * primary's last report can compute the loss.
 */
static bool
may_another_accept_loss(const struct database *database, struct moment now)
{
	const struct record *record = view_last_record(&database->view);

	if (peers_find(&database->peers, record->primary.node, now) != NULL)
		return false;
	PEERS_EACH_REPORTING (report, &database->peers, now)
		if (report->node != database->self &&
		    report->max_lag_bytes != 0 && report_has_position(report))
			return region_state_leads(database);
	return false;
}

/* Returns the node that is requested as the next primary, or 0. A keeper that
 * has joined since the request learns of it only from that node's report. */
static uint32_t
requested_node(const struct database *database, struct moment now)
{
	PEERS_EACH_REPORTING (report, &database->peers, now)
		if (report->is_requested)
			return report->node;
	return database->switchover.node;
}

bool
decide_start_delays_failover(const struct database *database,
    bool has_other_candidate, struct moment now)
{
	const struct record *record = view_last_record(&database->view);
	const struct report *primary = peers_primary(&database->peers, now);
	uint32_t target = requested_node(database, now);

	/* A switchover to another node is under way. */
	if (target != 0 && target != database->self &&
	    (primary == NULL || primary->node != target))
		return true;
	/* A primary must be demoted if the record names a newer one. */
	if (primary != NULL)
		return primary->node != record->primary.node &&
		       primary->term < record->term;
	return (has_other_candidate ||
		   may_another_accept_loss(database, now)) &&
	       (do_clients_wait(database, now) ||
		   !region_state_leads(database));
}

bool
start_retry_delays_failover(const struct database *database, struct moment now)
{
	return decide_start_delays_failover(
	    database, score_facts_have_other_candidate(database, now), now);
}

bool
decide_start_retry(const struct database *database, bool has_other_candidate,
    struct moment now)
{
	const struct start_retry *retry = &database->start_retry;
	const struct report *primary = peers_primary(&database->peers, now);

	if (primary == NULL && has_other_candidate)
		return false;
	return retry->took_ms < START_RETRY_SLOW_MS &&
	       moment_is_due(retry->failed_at, START_RETRY_PAUSE_MS, now) &&
	       moment_is_due(
		   retry->clients_wait_since, START_RETRY_PAUSE_MS, now) &&
	       moment_is_recent(
		   retry->clients_wait_since, START_RETRY_GIVE_UP_MS, now);
}

/* Runs in a child process, because Pacemaker's tools may be slow. */
static bool
clear_failure(const void *subject)
{
	const struct database *database = subject;
	struct why why;

	if (pacemaker_clear_failed_start(database->name,
		database->registration.node, moment_in(TOOLS_MS), &why))
		return true;
	log_warning(
	    "%s: crm_resource --cleanup failed: %s", database->name, why.text);
	return false;
}

static void
log_giving_up(struct database *database, int64_t waited_ms)
{
	struct start_retry *retry = &database->start_retry;
	bool gives_up = moment_is_set(retry->failed_at) &&
			waited_ms >= START_RETRY_GIVE_UP_MS;

	if (gives_up && !retry->has_given_up)
		log_warning(
		    "%s: clients have waited for %d s or more: this node's failed start is left to Pacemaker's failure-timeout; crm_mon -1 says why it failed",
		    database->name, START_RETRY_GIVE_UP_MS / 1000);
	retry->has_given_up = gives_up;
}

void
start_retry_tick(struct database *database, struct moment now)
{
	struct start_retry *retry = &database->start_retry;
	int64_t waited_ms = moment_lasted_ms(
	    &retry->clients_wait_since, do_clients_wait(database, now), now);

	log_giving_up(database, waited_ms);
	retry->is_ordered &=
	    database->standby_task.kind == REQUEST_TASK_REBUILD;
	/* Wait while the database is registered: after a failed start,
	 * Pacemaker must first stop it, which unregisters it. */
	if (database->is_registered ||
	    background_task_is_under_way(&retry->task))
		return;
	if (retry->is_ordered)
		log_info(
		    "%s: clearing this node's failed start, so that the rebuild can begin",
		    database->name);
	else if (moment_is_set(retry->failed_at) &&
		 decide_start_retry(database,
		     score_facts_have_other_candidate(database, now), now))
		log_info(
		    "%s: clients wait: clearing this node's failed start, so that Pacemaker may repeat it",
		    database->name);
	else
		return;
	retry->is_ordered = false;
	retry->failed_at = MOMENT_UNSET;
	database->keeper->io->background_task_begin(
	    &retry->task, clear_failure, database, NULL, NULL);
}
