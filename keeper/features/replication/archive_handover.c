/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/replication/archive_handover.h"

#include "keeper/database.h"
#include "keeper/services/database/database_list.h"
#include "lib/log.h"

#define MARK_MS  5000
#define AGAIN_MS 5000
/*
 * If the archive position is unknown, WAL files are marked only this long after
 * a promotion. Most such databases do not archive at all, so the promotion's
 * own requests to the worker go first.
 */
#define UNKNOWN_MS 1000

void
archive_handover_learn(
    struct archive_handover *handover, const struct archive_facts *facts)
{
	if (facts->data != 0 && facts->data != handover->data) {
		if (handover->data != 0)
			handover->from.bytes = 0;
		handover->data = facts->data;
	}
	if (facts->is_primary) {
		if (!handover->is_due && facts->own.bytes != 0)
			handover->from = facts->own;
		return;
	}
	if (facts->is_primary_reporting)
		handover->from = facts->primary;
	if (!facts->is_standby)
		return;
	handover->is_due = true;
	/* Do not move the position past this standby's last WAL file. If this
	 * node is promoted, it writes different WAL into the later files, which
	 * must be archived again. */
	if (lsn_cmp(wal_archive_file_begin(facts->end), handover->from) < 0)
		handover->from = wal_archive_file_begin(facts->end);
}

struct lsn
archive_handover_position(const struct archive_handover *handover)
{
	return handover->from.bytes != 0 ? handover->from
					 : (struct lsn){ WAL_ARCHIVE_UNKNOWN };
}

static bool
is_position_known(const struct archive_handover *handover)
{
	return handover->from.bytes > WAL_ARCHIVE_UNKNOWN;
}

static void
request_archiving(struct database *database, struct moment now)
{
	struct archive_handover *handover = &database->archive_handover;
	struct db_worker_request request = {
		.operation = DB_WORKER_ARCHIVE,
		.position = archive_handover_position(handover).bytes,
	};

	if (moment_between_ms(handover->ask_at, now) >= 0 &&
	    observer_ask(database, &request, MARK_MS, now) != 0)
		handover->ask_at = moment_after(now, AGAIN_MS);
}

void
archive_handover_tick(struct database *database, struct moment now)
{
	const struct report *primary = peers_primary(&database->peers, now);
	struct archive_handover *handover = &database->archive_handover;
	struct archive_facts facts = {
		.data = database_data(database).incarnation.id,
		.is_primary = observer_sees_primary(database),
		.is_standby = observer_sees_standby(database),
		.end = database->observer.seen.state.lsn,
		.own = database->observer.survey.archive.from,
		.is_primary_reporting = primary != NULL &&
					primary->node != database->self &&
					primary->survey.is_made,
	};

	if (facts.is_primary_reporting)
		facts.primary = primary->survey.archive.from;
	archive_handover_learn(handover, &facts);
	if (!facts.is_primary)
		handover->ask_at = moment_after(
		    now, is_position_known(handover) ? 0 : UNKNOWN_MS);
	else if (handover->is_due)
		request_archiving(database, now);
}

void
archive_handover_on_answer(
    struct database *database, const struct db_worker_answer *answer)
{
	struct archive_handover *handover = &database->archive_handover;
	char position[LSN_TEXT_MAX];

	if (answer->outcome != DB_WORKER_DONE || !handover->is_due ||
	    !observer_sees_primary(database))
		return;
	if (answer->mark.bytes != 0)
		log_info(
		    "%s: this primary archives the WAL from %s on, which the former one %s archived",
		    database->name, lsn_text(answer->mark, position),
		    is_position_known(handover) ? "had not" : "may not have");
	archive_handover_correct(database, &database->observer.survey);
	handover->is_due = false;
}

void
archive_handover_correct(const struct database *database, struct survey *survey)
{
	const struct archive_handover *handover = &database->archive_handover;

	if (observer_sees_primary(database) && handover->is_due &&
	    (is_position_known(handover) || survey->archive.from.bytes != 0))
		survey->archive.from = archive_handover_position(handover);
}
