/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/cluster_info.h"

#include <stdio.h>
#include <string.h>

#include "keeper/database.h"
#include "keeper/pacemaker/node_attributes.h"
#include "keeper/promotion/double_primary.h"
#include "keeper/region/region_upstream.h"
#include "keeper/replication/decide_build.h"
#include "keeper/replication/lite.h"
#include "keeper/replication/own_data.h"
#include "keeper/replication/peer_entries.h"
#include "keeper/replication/standby_task.h"
#include "keeper/replication/syncrep.h"
#include "keeper/replication/syncrep_facts.h"
#include "keeper/replication/upstream.h"
#include "keeper/status/remarks.h"
#include "lib/why.h"

#define SHORT_MS 3000

/* Counts the primaries, and finds the one with the highest term. If two have
 * that term, the name stays empty, because it is not known which is the right
 * one. */
static void
find_primaries(const struct database *database, struct moment now,
    struct answer_surroundings *around)
{
	const struct peers *peers = &database->peers;

	PEERS_EACH_HEARD (report, peers, now) {
		if (!report->running || report->role != ROLE_PRIMARY)
			continue;
		around->nprimaries++;
		if (report->term == around->primary_term) {
			around->primary[0] = '\0';
		} else if (report->term > around->primary_term) {
			around->primary_term = report->term;
			snprintf(around->primary, sizeof(around->primary), "%s",
			    report->name);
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
cluster_info_fill(const struct database *database, struct moment now,
    struct answer_surroundings *ret_around)
{
	const struct report *primary = peers_primary(&database->peers, now);
	struct build_facts build = {
		.record = view_record(&database->view),
		.data = database_data(database),
		.refusal = upstream_verdict(database),
	};

	memset(ret_around, 0, sizeof(*ret_around));
	find_primaries(database, now, ret_around);
	ret_around->death_is_told =
	    node_attributes_is_death_reported(database, now);
	ret_around->fork_lsn =
	    double_primary_fork(database, database->observer.seen.state.term);
	if (primary != NULL)
		build.source = report_data(primary);
	ret_around->may_build = decide_build(&build,
	    peers_names(&database->peers), &ret_around->build_objection);
	if (ret_around->may_build && primary != NULL &&
	    peer_entries_awaits(database, primary->node, now)) {
		ret_around->may_build = false;
		why_set(&ret_around->build_objection,
		    "it and the primary do not have each other in replconninfo yet");
	}
	ret_around->is_foreign = is_foreign(database, primary);
	own_data_tell(database, now, ret_around);
	region_upstream_tell(database, build.refusal, now, ret_around);
	standby_task_tell(database, ret_around);
}

/* Returns true if commits have waited for standbys for SHORT_MS. Standbys need
 * a moment to find a new primary. */
static bool
waits_for_long(const struct database *database, struct moment now)
{
	return moment_between_ms(database->syncrep->short_since, now) >=
	       SHORT_MS;
}

/* Returns true if this primary has had no valid grant for SHORT_MS. A primary
 * that ran before GaussHA managed it gets a grant sooner. */
static bool
is_stray(const struct database *database, struct moment now)
{
	struct member data = database_data(database);

	return !record_is_primary(view_last_record(&database->view), &data) &&
	       moment_between_ms(database->syncrep->stray_since, now) >=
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
		    duplicate_name_of(database, peer->node, now);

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

	if (database->callbacks->watchdog_state(database, ret_why) ==
		WATCHDOG_MISSING &&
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
	else if (database->out_of_reach_since.ms != 0)
		why_set(ret_why,
		    "it reaches %u of %u gateways, a standby "
		    "reaches more",
		    database->own.reach.nanswering,
		    database->own.reach.ngateways);
	if (ret_why->text[0] != '\0' ||
	    complain_of_stranger(database, now, ret_why) ||
	    !waits_for_long(database, now))
		return;
	group = syncrep_facts_shortage(database, &streaming);
	if (group != NULL)
		why_set(ret_why,
		    "commits wait: %u of %u synchronous standbys must "
		    "acknowledge them, and %u stream",
		    group->k, group->nmembers, streaming);
}

void
cluster_info_complaint(
    const struct database *database, struct moment now, struct why *ret_why)
{
	find_complaint(database, now, ret_why);
	if (ret_why->text[0] == '\0')
		remarks_of_disk(database, ret_why);
}
