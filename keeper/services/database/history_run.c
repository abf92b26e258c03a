/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/database/history_run.h"

#include "keeper/keeper.h"
#include "keeper/services/database/database_send.h"
#include "keeper/services/store/disk_queue.h"
#include "keeper/services/store/store.h"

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
