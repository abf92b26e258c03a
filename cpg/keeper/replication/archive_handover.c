/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/keeper/replication/archive_handover.h"

#include "cpg/keeper/database/database.h"
#include "ocf/log.h"

#define MARK_MS  5000
#define AGAIN_MS 5000

static void
ask(struct database *database, struct moment now)
{
	struct archive_handover *handover = database->archive_handover;
	struct db_worker_request request = {
		.operation = DB_WORKER_ARCHIVE,
		.position = handover->from.bytes,
	};

	if (handover->from.bytes == 0 ||
	    (handover->asked_at.ms != 0 &&
		moment_between_ms(handover->asked_at, now) < AGAIN_MS) ||
	    observer_ask(database, &request, MARK_MS, now) == 0)
		return;
	handover->asked_at = now;
}

void
archive_handover_review(struct database *database, struct moment now)
{
	const struct report *primary = peers_primary(&database->peers, now);
	struct archive_handover *handover = database->archive_handover;
	uint64_t data = database_data(database).incarnation.id;

	if (data != 0 && data != handover->data) {
		if (handover->data != 0)
			handover->from.bytes = 0;
		handover->data = data;
	}
	if (observer_sees_primary(database))
		ask(database, now);
	else if (primary != NULL && primary->node != database->self &&
		 primary->survey.is_made)
		*handover = (struct archive_handover){
			.from = primary->survey.archive.from,
			.data = handover->data,
		};
}

void
archive_handover_on_answer(
    struct database *database, const struct db_worker_answer *answer)
{
	struct archive_handover *handover = database->archive_handover;
	char position[LSN_TEXT_MAX];

	if (answer->outcome != DB_WORKER_DONE || handover->from.bytes == 0)
		return;
	log_info(
	    "%s: this primary archives the WAL from %s on, which the former one had not archived",
	    database->name, lsn_text(handover->from, position));
	archive_handover_correct(database, &database->observer.survey);
	handover->from.bytes = 0;
}

void
archive_handover_correct(const struct database *database, struct survey *survey)
{
	if (observer_sees_primary(database) &&
	    database->archive_handover->from.bytes != 0)
		survey->archive.from = database->archive_handover->from;
}
