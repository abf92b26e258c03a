/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/blocking_readers.h"

#include <inttypes.h>
#include <stdio.h>

#include "keeper/database.h"
#include "keeper/replication/upstream.h"
#include "lib/log.h"

/* If two standbys amend an entry at once, the second must send it again. */
#define AMEND_AGAIN_MS 200

#define SESSION "session %" PRIu64 " (%s, %s, %s)"

void
blocking_readers_on_answer(
    struct database *database, const struct db_worker_answer *answer)
{
	struct blocking_readers *readers = database->blocking_readers;
	const struct readers *ended = &answer->ended;

	/* A session that is slow to exit is ended again. */
	if (ended->n == 0 ||
	    (ended->n == 1 && ended->named[0].id == readers->last.id &&
		ended->named[0].began_us == readers->last.began_us))
		return;
	for (unsigned i = 0; i < ended->n && i < READERS_NAMED_MAX; i++) {
		const struct reader *one = &ended->named[i];

		log_warning(
		    "%s: ended " SESSION
		    ": readers block the replay of WAL, which a promotion needs",
		    database->name, one->id, one->user, one->application,
		    one->host);
		readers->last = *one;
	}
	if (ended->n > READERS_NAMED_MAX)
		log_warning("%s: ended %u more sessions of readers",
		    database->name, ended->n - READERS_NAMED_MAX);
	if (readers->nended == 0)
		readers->term = database->observer.seen.state.term;
	readers->nended += ended->n;
}

/* True if no promotion is under way, and the history has the last one. */
static bool
is_history_current(const struct database *database, struct moment now)
{
	const struct history *history = &database->history;

	return peers_primary(&database->peers, now) != NULL &&
	       upstream_verdict(database) != REFUSAL_STAYS && history->n > 0 &&
	       history->entries[history->n - 1].term ==
		   view_last_record(&database->view)->term;
}

void
blocking_readers_review(struct database *database, struct moment now)
{
	struct blocking_readers *readers = database->blocking_readers;
	const struct history *history = &database->history;
	struct promotion_entry entry;

	if (readers->nended == 0 ||
	    moment_between_ms(readers->sent_at, now) < AMEND_AGAIN_MS ||
	    !is_history_current(database, now))
		return;
	entry = history->entries[history->n - 1];
	readers->sent_at = now;
	/* Without a later term the promotion was abandoned. */
	if (entry.term > readers->term &&
	    history_name_readers(&entry, database->registration.node,
		&readers->last, readers->nended))
		database_send_promotion(database, &entry);
	else
		readers->nended = 0;
}

void
blocking_readers_text(
    const struct database *database, char *ret_text, size_t size)
{
	const struct readers *suspects = &database->observer.suspects;
	const struct reader *first = &suspects->named[0];

	ret_text[0] = '\0';
	if (suspects->n > 0 && observer_sees_standby(database))
		snprintf(ret_text, size, SESSION "%s", first->id, first->user,
		    first->application, first->host,
		    suspects->n > 1 ? " or another reader" : "");
}
