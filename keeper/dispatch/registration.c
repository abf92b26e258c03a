/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/dispatch/registration.h"

#include <string.h>

#include "keeper/core/sync/decide_build.h"
#include "keeper/core/sync/lite.h"
#include "keeper/core/sync/syncrep_facts.h"
#include "keeper/dispatch/observer_events.h"
#include "keeper/features/region/region_rebuild.h"
#include "keeper/features/status/diagnosis.h"
#include "keeper/keeper.h"
#include "keeper/services/database/database_report.h"
#include "lib/log.h"
#include "lib/text.h"
#include "lib/why.h"
#include "protocol/registry.h"

#define SHORT_MS 3000
/* If a standby still runs this long after its agent has announced a stop, the
 * announcement is cancelled. */
#define STOP_MS 10000

/* Counts the primaries, and finds the one with the highest term. If two have
 * that term, around->primary stays empty, because neither is known to be the
 * valid one. */
static void
find_primaries(const struct database *database, struct moment now,
    struct answer_surroundings *around)
{
	const struct peers *peers = &database->peers;

	PEERS_EACH_REPORTING (report, peers, now) {
		if (!report->running || report->role != ROLE_PRIMARY)
			continue;
		around->nprimaries++;
		if (report->term == around->primary_term) {
			around->primary[0] = '\0';
		} else if (report->term > around->primary_term) {
			around->primary_term = report->term;
			TEXT_COPY(around->primary, report->name);
		}
	}
}

/*
 * Returns true if this standby's WAL has a term that this cluster never
 * granted. That happens if `gaussha survive` was run on both sides of a broken
 * network, so that each side had a primary, and the nodes were joined again
 * later.
 */
static bool
is_foreign(const struct database *database, const struct report *primary)
{
	const struct record *record = view_record(&database->view);
	const struct observer *observer = &database->observer;
	struct member data;

	if (record == NULL || primary == NULL || !observer_sees(database) ||
	    observer->seen.state.role != ROLE_STANDBY)
		return false;
	data = report_data(primary);
	return record_is_primary(record, &data) &&
	       observer->seen.state.term > record->term &&
	       observer->seen.state.term > primary->term;
}

void
registration_surroundings(const struct database *database, struct moment now,
    struct answer_surroundings *ret_around)
{
	const struct report *primary = peers_primary(&database->peers, now);
	struct build_facts build = {
		.record = view_record(&database->view),
		.why_no_record = view_why_no_record(&database->view),
		.data = database_data(database),
		.refusal = upstream_verdict(database),
	};

	memset(ret_around, 0, sizeof(*ret_around));
	find_primaries(database, now, ret_around);
	ret_around->death_is_reported =
	    node_attributes_is_death_reported(database, now);
	ret_around->fork_lsn =
	    double_primary_fork(database, database->observer.seen.state.term);
	if (primary != NULL)
		build.source = report_data(primary);
	ret_around->may_build = decide_build(
	    &build, peers_names(&database->peers), &ret_around->build_veto);
	if (ret_around->may_build && primary != NULL &&
	    peer_entries_awaits(database, primary->node, now)) {
		ret_around->may_build = false;
		why_set(&ret_around->build_veto,
		    "it and the primary do not have each other in replconninfo yet");
	}
	ret_around->is_foreign = is_foreign(database, primary);
	ret_around->awaits_promotion =
	    incumbent_awaits_promotion(database, now);
	own_data_fill_answer(database, now, ret_around);
	region_rebuild_fill_answer(database, build.refusal, now, ret_around);
	standby_task_fill_answer(database, ret_around);
}

/*
 * Returns true if this primary has run for SHORT_MS without a valid grant (the
 * keepers' permission to be primary). The delay avoids a warning about a
 * primary that ran before GaussHA managed it, which gets its first grant within
 * that time.
 */
static bool
is_stray(const struct database *database, struct moment now)
{
	struct member data = database_data(database);

	return !record_is_primary(view_last_record(&database->view), &data) &&
	       moment_between_ms(database->syncrep.stray_since, now) >=
		   SHORT_MS;
}

static bool
complain_of_stranger(
    const struct database *database, struct moment now, struct why *ret_why)
{
	const struct peers *peers = &database->peers;

	for (unsigned i = 0; i < peers->npeers; i++) {
		const struct peer *peer = &peers->peer[i];
		const char *address =
		    syncrep_duplicate_address(database, peer->node, now);

		if (address == NULL)
			continue;
		why_set(ret_why,
		    "a server at %s streams as \"%s\", and is not the "
		    "standby of %s that has this name: it is not counted",
		    address[0] == '\0' ? "an unknown address" : address,
		    peer->report.application_name, peer->report.name);
		return true;
	}
	return false;
}

static void
find_complaint(
    const struct database *database, struct moment now, struct why *ret_why)
{
	const struct rule_group *group;
	unsigned streaming;

	if (node_watchdog_state(database, ret_why) == WATCHDOG_MISSING &&
	    observer_sees_primary(database)) {
		why_prefix(
		    ret_why, "nothing resets this node if its keeper hangs");
		return;
	}
	why_set(ret_why, "%s", "");
	lite_complaint(database, ret_why);
	if (!database->registration.full || !observer_sees_primary(database))
		return;
	if (is_stray(database, now))
		why_set(ret_why, "it runs as a primary that the keepers did "
				 "not allow, and acknowledges nothing");
	else if (moment_is_set(database->out_of_reach_since))
		why_set(ret_why,
		    "it reaches %u of %u gateways, a standby "
		    "reaches more",
		    database->own.reach.nanswering,
		    database->own.reach.ngateways);
	/* Standbys need a moment to find a new primary. */
	if (ret_why->text[0] != '\0' ||
	    complain_of_stranger(database, now, ret_why) ||
	    moment_between_ms(database->syncrep.short_since, now) < SHORT_MS)
		return;
	group = syncrep_facts_shortage(database, &streaming);
	if (group != NULL)
		why_set(ret_why,
		    "commits wait: %u of %u synchronous standbys must "
		    "acknowledge them, and %u stream",
		    group->k, group->nmembers, streaming);
}

void
registration_complaint(
    const struct database *database, struct moment now, struct why *ret_why)
{
	find_complaint(database, now, ret_why);
	if (ret_why->text[0] == '\0')
		diagnosis_of_disk(database, ret_why);
}

/*
 * Cancels an announced stop that has not happened. The agent may have been
 * killed, or its cancellation may have been lost, and the standby would then
 * never get a score again.
 */
static void
expire_announced_stop(struct database *database, struct moment now)
{
	const struct observer *observer = &database->observer;

	if (observer_sees_standby(database) && !observer->is_building &&
	    !moment_is_recent(observer->stood_down_at, STOP_MS, now))
		observer_stay(database);
}

void
registration_accept(struct database *database, const struct request *request,
    struct answer *answer, struct moment now)
{
	const struct request_registration *old = &database->registration;
	const struct request_registration *next = request->registration;
	/* Each monitor registers the database again. */
	bool is_same = database->is_registered && old->port == next->port &&
		       strcmp(old->datadir, next->datadir) == 0 &&
		       strcmp(old->gausshome, next->gausshome) == 0 &&
		       strcmp(old->node, next->node) == 0;
	bool must_save =
	    !is_same || request->registers.is_anew ||
	    old->local_access != next->local_access ||
	    strcmp(old->metadatabase, next->metadatabase) != 0 ||
	    strcmp(old->watchdog, next->watchdog) != 0 ||
	    strcmp(old->regions, next->regions) != 0 ||
	    strcmp(old->replication_access, next->replication_access) != 0;
	struct why why = { "" };

	if (!is_same)
		log_info("%s: an agent has registered the database in %s",
		    database->name, request->registration->datadir);
	if (!database->is_registered) {
		node_attributes_begin(database);
		syncrep_begin(database, now);
	}
	start_retry_on_registration(database, request, now);
	database->registration = *request->registration;
	database->is_registered = true;
	database->has_saved_rows = request->registers.has_saved_rows;
	database->ordered_at = MOMENT_UNSET;
	database->attended_at = now;
	own_defect_read(database, now);
	if (request->registers.monitor_s > 0) {
		monitor_watch_on_monitor(
		    database, request->registers.monitor_s, now);
		promotion_run_on_monitor(database);
		incumbent_on_monitor(database, now);
		expire_announced_stop(database, now);
	} else {
		lrm_watch_on_action(database, now);
	}
	if (must_save)
		database->keeper->io->registry_save(
		    database->name, &database->registration);
	/* Read the data directory only after a start or a change, because its
	 * disk may hang. */
	if ((!is_same || request->registers.is_anew ||
		!database->observer.has_worker) &&
	    !observer_start(database, request->registration, now, &why)) {
		answer->kind = ANSWER_REFUSED;
		answer->why = why;
	} else {
		registration_complaint(database, now, &answer->why);
	}
	/* The agent says whether it is holding back a rebuild. Process that
	 * now, so that lost commits are reported before the agent stops the
	 * server for the rebuild. */
	database->own_data.held =
	    (enum content)(request->registers.held & UINT8_MAX);
	database->own_data.ran_alone |=
	    (request->registers.held & CONTENT_RAN_ALONE) != 0;
	own_data_tick(database, now);
	answer->awaits_check = standby_task_awaits_check(database);
	answer->keeps_primary =
	    stop_watch_on_registration(database, request, now);
	registration_surroundings(database, now, &answer->around);
	if (request->registers.is_anew)
		node_attributes_renew(database);
	database_report(database, now);
}
