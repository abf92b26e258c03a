/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/promotion/promotion_cause.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#include "keeper/database.h"
#include "keeper/promotion/loss_cause.h"
#include "keeper/promotion/promotion_run.h"
#include "keeper/promotion/switchover.h"
#include "keeper/record/region.h"
#include "keeper/replication/decide_content.h"

void
promotion_cause_find(const struct database *database, const char *asked,
    struct moment now, char ret_cause[HISTORY_CAUSE_MAX])
{
	const struct peers *peers = &database->peers;
	const struct record *record = view_last_record(&database->view);
	uint32_t node = record->primary.node;
	const struct peer *peer = peers_get(peers, node);
	const char *name = peers_name(peers, node);

	if (switchover_is_for_us(database, now) &&
	    database->switchover->cause[0] != '\0')
		strcpy(ret_cause, database->switchover->cause);
	else if (switchover_forces_us(database, now))
		snprintf(ret_cause, HISTORY_CAUSE_MAX,
		    "somebody forced it, whatever may be lost");
	else if (switchover_is_for_us(database, now))
		snprintf(ret_cause, HISTORY_CAUSE_MAX,
		    "somebody asked for a switchover");
	else if (node == 0)
		snprintf(ret_cause, HISTORY_CAUSE_MAX, "the first promotion");
	else if (node == REGION_NODE)
		snprintf(ret_cause, HISTORY_CAUSE_MAX,
		    "gaussha region switch, in the other region");
	else if (peer == NULL || !peer->is_member)
		snprintf(ret_cause, HISTORY_CAUSE_MAX,
		    "%.63s was not in the cluster", name);
	else if (peer->report.service.hands_over)
		snprintf(ret_cause, HISTORY_CAUSE_MAX,
		    "writes waited: the standbys could not stream from %.63s",
		    name);
	else if (peer->report.died)
		snprintf(ret_cause, HISTORY_CAUSE_MAX,
		    "the database of %.63s died", name);
	else if (decide_defect_harms_clients(peer->report.defect.kind))
		snprintf(ret_cause, HISTORY_CAUSE_MAX,
		    "%.24s could not serve: %.84s", name,
		    peer->report.defect.cause);
	else
		snprintf(ret_cause, HISTORY_CAUSE_MAX, "%.127s", asked);
}

/* Restored data has no standby until a rebuild has ended, which may take longer
 * than Pacemaker waits for a promotion. */
bool
promotion_cause_is_restart(
    const struct database *database, const char *from, struct moment now)
{
	return strcmp(from, database->registration.node) == 0 &&
	       !switchover_forces_us(database, now);
}

/* If the primary's node was lost, the outage began with the last report from
 * that node. */
struct moment
promotion_cause_since(const struct database *database, struct moment now)
{
	const struct record *record = view_last_record(&database->view);
	const struct peer *old =
	    peers_get(&database->peers, record->primary.node);

	if (database->has_primary || database->had_primary_at.ms == 0)
		return now;
	if (old != NULL && !old->is_member && report_is_primary(&old->report))
		return old->heard;
	return database->had_primary_at;
}

void
promotion_cause_entry(const struct database *database, struct moment now,
    struct promotion_entry *ret_entry)
{
	const struct promotion_run *run = database->promotion_run;

	*ret_entry = (struct promotion_entry){
		.term = run->term,
		.when_s = (int64_t)time(NULL),
		.lsn = run->lsn,
		.duration_ms = (unsigned)moment_between_ms(run->lost_at, now),
	};
	snprintf(ret_entry->from, sizeof(ret_entry->from), "%s", run->from);
	snprintf(ret_entry->to, sizeof(ret_entry->to), "%s",
	    database->registration.node);
	snprintf(ret_entry->cause, sizeof(ret_entry->cause), "%s", run->cause);
	if (run->loses)
		loss_cause_write(&run->loss, ret_entry->cause);
	else if (run->ran_alone && run->from[0] != '\0' &&
		 !decide_content_may_have_lost(ret_entry))
		snprintf(ret_entry->cause, sizeof(ret_entry->cause),
		    HISTORY_BY_HAND "; %.100s", run->cause);
}
