/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/sync_settings_repair.h"

#include "keeper/database.h"
#include "keeper/replication/syncrep.h"
#include "lib/log.h"

#define REPAIR_MS 5000
/* Some settings need a restart of the server, so frequent attempts would not
 * help. */
#define REPAIR_AGAIN_MS 10000

bool
sync_settings_repair_is_open(const struct database *database)
{
	return database->observer.seen.sync_settings.gaps != 0;
}

void
sync_settings_repair_close(struct database *database, struct moment now)
{
	struct db_worker_request request = { .operation = DB_WORKER_REPAIR };
	struct syncrep *syncrep = database->syncrep;
	char text[256];

	if (syncrep->closed_gap_at.ms != 0 &&
	    moment_between_ms(syncrep->closed_gap_at, now) < REPAIR_AGAIN_MS)
		return;
	syncrep->closed_gap_at = now;
	log_error(
	    "%s: openGauss may acknowledge commits that no standby has (%s): the setting is changed back",
	    database->name,
	    sync_settings_text(database->observer.seen.sync_settings.gaps, text,
		sizeof(text)));
	(void)observer_ask(database, &request, REPAIR_MS, now);
}
