/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/access/settings_exchange.h"

#include "keeper/keeper.h"
#include "lib/array.h"
#include "lib/log.h"

/* A request for the settings, and a received answer, expire after this time,
 * because the settings may have changed. */
#define FRESH_MS 5000

static bool
read_settings(const void *subject)
{
	const struct database *database = subject;
	const struct settings_exchange *exchange =
	    &database->keeper->settings_exchange;

	return primary_settings_read(database->name,
	    database->registration.datadir, database->registration.gausshome,
	    exchange->offset, exchange->page);
}

static void
on_settings_read(void *context)
{
	struct database *database = context;
	struct settings_exchange *exchange =
	    &database->keeper->settings_exchange;
	const struct settings_piece *piece = &exchange->page->piece;

	if (!exchange->reader.is_done || !observer_sees_primary(database))
		return;
	if (!DATABASE_SEND(database, PACKET_SETTINGS, exchange->page) ||
	    exchange->is_logged)
		return;
	exchange->is_logged = true;
	if (piece->kind == PIECE_REFUSED)
		log_warning("%s: a node without data gets no settings: %.100s",
		    database->name, piece->text);
	else
		log_info("%s: a node without data was sent the settings",
		    database->name);
}

static void
send_own_settings(
    struct database *database, const struct settings_piece *wanted)
{
	struct settings_exchange *exchange =
	    &database->keeper->settings_exchange;

	if (!KEEPER_IO_SHARE(database->keeper->io, exchange->page) ||
	    background_task_is_under_way(&exchange->reader) ||
	    !observer_sees_primary(database))
		return;
	exchange->offset = wanted->offset;
	database->keeper->io->background_task_begin(&exchange->reader,
	    read_settings, database, on_settings_read, database);
}

static void
note_requester(
    const struct database *database, uint32_t node, struct moment now)
{
	struct settings_exchange *exchange =
	    &database->keeper->settings_exchange;
	struct settings_requester *slot = &exchange->requesters[0];

	EACH_OF (one, exchange->requesters, PARTITION_NODES_MAX) {
		if (one->node == node && one->database == database) {
			slot = one;
			break;
		}
		if (moment_between_ms(one->at, slot->at) > 0)
			slot = one;
	}
	exchange->is_logged &= slot->node == node &&
			       slot->database == database &&
			       moment_between_ms(slot->at, now) < FRESH_MS;
	*slot = (struct settings_requester){ node, database, now };
}

bool
settings_exchange_is_asked(
    const struct database *database, uint32_t node, struct moment now)
{
	struct settings_exchange *exchange =
	    &database->keeper->settings_exchange;

	EACH_OF (requester, exchange->requesters, PARTITION_NODES_MAX)
		if (requester->node == node && requester->database == database)
			return moment_between_ms(requester->at, now) < FRESH_MS;
	return false;
}

/*
 * Returns false if the answer has another piece of the primary's settings than
 * the one at this offset. That happens because every node also receives the
 * pieces that other nodes have requested.
 */
static bool
is_for_offset(const struct primary_settings *answer, uint32_t offset)
{
	return answer->piece.kind != PIECE_TEXT ||
	       answer->piece.offset == offset;
}

const struct primary_settings *
settings_exchange_ask(
    struct database *database, uint32_t offset, struct moment now)
{
	struct settings_exchange *exchange =
	    &database->keeper->settings_exchange;
	static struct primary_settings question;

	if (exchange->received_for == database &&
	    is_for_offset(&exchange->received, offset) &&
	    moment_between_ms(exchange->received_at, now) < FRESH_MS) {
		exchange->received_for = NULL;
		return &exchange->received;
	}
	exchange->asked_at = now;
	exchange->asked_offset = offset;
	question.piece.kind = PIECE_WANTED;
	question.piece.offset = offset;
	(void)DATABASE_SEND(database, PACKET_SETTINGS, &question);
	return NULL;
}

void
settings_exchange_on_message(struct database *database, uint32_t sender,
    const struct primary_settings *settings, struct moment now)
{
	struct settings_exchange *exchange =
	    &database->keeper->settings_exchange;

	if (settings->owner[0] == '\0') {
		if (!close_order_may_trust(database, sender))
			return;
		note_requester(database, sender, now);
		send_own_settings(database, &settings->piece);
		return;
	}
	if (!moment_is_set(exchange->asked_at) ||
	    !is_for_offset(settings, exchange->asked_offset) ||
	    moment_between_ms(exchange->asked_at, now) >= FRESH_MS)
		return;
	exchange->received = *settings;
	exchange->received_for = database;
	exchange->received_at = now;
}
