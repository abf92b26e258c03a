/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/database/history_run.h"

#include "keeper/keeper.h"
#include "keeper/services/database/decide_cause.h"
#include "keeper/services/store/disk_queue.h"
#include "keeper/services/store/store.h"
#include "lib/text.h"

static void
write_history(struct database *database)
{
	if (!database->history_run.is_new || database->history_run.is_writing)
		return;
	if (!store_queue(database->keeper, database->tag | DATABASE_TAG_HISTORY,
		STORED_HISTORY, database->name, &database->history))
		return;
	database->history_run.is_writing = true;
	database->history_run.is_new = false;
}

void
history_run_on_written(struct database *database, bool ok, struct moment now)
{
	struct history_run *run = &database->history_run;

	run->is_writing = false;
	if (ok) {
		write_history(database);
		return;
	}
	run->is_new = true;
	run->retry_at = moment_after(now, DISK_QUEUE_AGAIN_MS);
}

bool
history_run_is_stored(const struct database *database)
{
	return !database->history_run.is_new &&
	       !database->history_run.is_writing;
}

void
history_run_send(struct database *database)
{
	for (unsigned i = 0; i < database->history.n; i++)
		(void)DATABASE_SEND(
		    database, PACKET_PROMOTION, &database->history.entries[i]);
}

void
history_run_tick(struct database *database, struct moment now)
{
	if (moment_left_ms(database->history_run.retry_at, now) == 0)
		write_history(database);
}

void
history_run_add(struct database *database, const struct promotion_entry *entry,
    struct moment now)
{
	struct history_run *run = &database->history_run;
	bool is_full = database->history.n == HISTORY_MAX;
	struct promotion_entry oldest = database->history.entries[0];

	if (history_add(&database->history, entry)) {
		run->added_at = now;
		if (is_full && !oldest.is_exported)
			run->dropped_term = oldest.term;
	} else if (!history_amend(&database->history, entry)) {
		return;
	}
	run->is_new = true;
	write_history(database);
}

void
history_entry_make(const struct database *database, struct moment now,
    struct promotion_entry *ret_entry)
{
	const struct promotion_run *run = &database->promotion_run;
	unsigned risks = run->details.risks;

	*ret_entry = (struct promotion_entry){
		.term = run->term,
		.when_s = run->entered_s != 0
			      ? run->entered_s
			      : keeper_clock_s(database->keeper),
		.lsn = run->lsn,
		.duration_ms = (unsigned)moment_between_ms(run->lost_at, now),
	};
	TEXT_COPY(ret_entry->from, run->from);
	TEXT_COPY(ret_entry->to, database->registration.node);
	TEXT_COPY(ret_entry->cause, run->cause);
	ret_entry->details = run->details;
	if (risks & HISTORY_WITHIN_LAG)
		history_write_loss(&run->details.loss, ret_entry->cause);
	else if (risks & HISTORY_RAN_ALONE)
		TEXT_FORMAT(
		    ret_entry->cause, HISTORY_BY_HAND "; %.100s", run->cause);
}

static enum ending_kind
reported_ending(const struct report *report)
{
	return report->ending < ENDING_KINDS ? (enum ending_kind)report->ending
					     : ENDING_UNKNOWN;
}

/*
 * Returns the ending (the event that ended a node's service) that all nodes but
 * the primary report, or ENDING_UNKNOWN if they differ. Skips nodes that only
 * vote, because they have never served.
 */
static enum ending_kind
ending_of_others(const struct peers *peers, uint32_t primary, struct moment now)
{
	enum ending_kind common = ENDING_UNKNOWN;
	bool is_first = true;

	PEERS_EACH_REPORTING (report, peers, now) {
		enum ending_kind kind = reported_ending(report);

		if (report->node == primary ||
		    (kind == ENDING_UNKNOWN && !report->has_database))
			continue;
		common = is_first || kind == common ? kind : ENDING_UNKNOWN;
		is_first = false;
	}
	return common;
}

bool
history_entry_find_cause(const struct database *database, uint32_t primary,
    struct moment now, char ret_cause[HISTORY_CAUSE_MAX])
{
	const struct cause_watch *watch = &database->cause_watch;
	const struct peer *peer = peers_get(&database->peers, primary);
	const char *listed = connection_name_of(database->keeper, primary);
	struct cause_facts facts = {
		.name = (peer == NULL || !peer->has_report) && listed[0] != '\0'
			    ? listed
			    : peers_name(&database->peers, primary),
		.is_member = peer != NULL && peer->is_member,
		.departure = watch->primary == primary ? watch->departure
						       : DEPARTURE_NONE,
		.has_seen_primary = moment_is_set(database->had_primary_at),
		.others = ending_of_others(&database->peers, primary, now),
	};

	if (facts.is_member) {
		const struct report *report = &peer->report;

		facts.ending = reported_ending(report);
		facts.hands_over = report->service.hands_over;
		facts.died = report->died;
		if (decide_defect_harms_clients(report->defect.kind))
			facts.defect = report->defect.cause;
	}
	return decide_cause(&facts, ret_cause);
}
