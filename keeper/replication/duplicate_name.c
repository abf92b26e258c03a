/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/duplicate_name.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "fencing/tolerance.h"
#include "gauss/sessions/sender_query.h"
#include "keeper/database.h"
#include "keeper/replication/syncrep.h"
#include "lib/log.h"

/* Observing a busy server takes seconds, and so does the end of a dead
 * connection. A standby must not be excluded for that. */
#define CONTRARY_MS 10000

/* A server that does not answer queries may still stream. */
bool
duplicate_name_is_contradicted(const struct report *report, struct lsn flushed)
{
	if (!report->has_database)
		return false;
	if (!report->running)
		return true;
	return report->answered &&
	       (!report->receiving || lsn_cmp(report->lsn, flushed) < 0);
}

/* Returns the connection that uses this standby's name, or NULL. */
static const struct sender *
find_stream(const struct database *database, const struct peer *peer)
{
	const struct db_worker_observation *seen = &database->observer.seen;

	for (unsigned i = 0; i < seen->nsenders; i++)
		if (strcasecmp(seen->senders[i].name,
			peer->report.application_name) == 0 &&
		    sender_query_is_streaming(&seen->senders[i]) &&
		    peers_sender(&database->peers, &seen->senders[i]) == peer)
			return &seen->senders[i];
	return NULL;
}

static unsigned
contradiction_index(const struct duplicate_names *duplicate_names, uint32_t node)
{
	unsigned i = 0;

	while (i < PARTITION_NODES_MAX &&
	       duplicate_names->contrary[i].node != node)
		i++;
	return i;
}

static void
clear_contradiction(struct duplicate_names *duplicate_names, uint32_t node)
{
	unsigned i = contradiction_index(duplicate_names, node);

	if (i < PARTITION_NODES_MAX)
		duplicate_names->contrary[i].node = 0;
}

/* The flushed position that the standby must confirm. It stays the same from
 * the first contradiction on. */
static struct lsn
position_to_confirm(const struct duplicate_names *duplicate_names, uint32_t node,
    const struct sender *sender)
{
	unsigned i = contradiction_index(duplicate_names, node);

	return i < PARTITION_NODES_MAX ? duplicate_names->contrary[i].flushed
				       : sender->flushed;
}

static void
note_contradiction(struct duplicate_names *duplicate_names, uint32_t node,
    const struct sender *sender, struct moment now)
{
	unsigned i = contradiction_index(duplicate_names, 0);

	if (i == PARTITION_NODES_MAX ||
	    contradiction_index(duplicate_names, node) < PARTITION_NODES_MAX)
		return;
	duplicate_names->contrary[i].node = node;
	duplicate_names->contrary[i].since = now;
	duplicate_names->contrary[i].flushed = sender->flushed;
	snprintf(duplicate_names->contrary[i].address,
	    sizeof(duplicate_names->contrary[i].address), "%s",
	    sender->address);
}

/* While any node stalls, Corosync delivers no reports. With a tolerance the
 * last one stays current, but it says nothing about WAL that was flushed since.
 */
static bool
contradicts_primary(const struct database *database, const struct peer *peer,
    const struct sender *sender, struct moment now)
{
	return peer->node != database->self &&
	       peers_presence(peer, now) == PEERS_HEARD &&
	       moment_between_ms(peer->heard, now) < REPORT_OLD_MS &&
	       duplicate_name_is_contradicted(
		   &peer->report, position_to_confirm(&database->syncrep->duplicate_names,
				      peer->node, sender));
}

/* A tolerated stall of this node does not count, because the first reports that
 * it reads afterwards are old. */
static void
skip_stall(struct duplicate_names *duplicate_names, unsigned tolerance_s,
    struct moment now)
{
	int64_t gap_ms = moment_between_ms(duplicate_names->watched, now);

	duplicate_names->watched = now;
	if (gap_ms < REPORT_OLD_MS ||
	    gap_ms >= tolerance_silence_ms(tolerance_s, REPORT_OLD_MS))
		return;
	for (unsigned i = 0; i < PARTITION_NODES_MAX; i++)
		duplicate_names->contrary[i].since =
		    moment_after(duplicate_names->contrary[i].since, gap_ms);
}

void
duplicate_name_watch(struct database *database, struct moment now)
{
	const struct peers *peers = &database->peers;
	struct duplicate_names *duplicate_names =
	    &database->syncrep->duplicate_names;

	skip_stall(duplicate_names, peers->tolerance_s, now);
	for (unsigned i = 0; i < peers->npeers; i++) {
		const struct peer *peer = &peers->peer[i];
		const struct sender *sender = find_stream(database, peer);

		if (sender != NULL && contradicts_primary(database, peer, sender, now))
			note_contradiction(duplicate_names, peer->node, sender, now);
		else
			clear_contradiction(duplicate_names, peer->node);
	}
}

const char *
duplicate_name_of(
    const struct database *database, uint32_t node, struct moment now)
{
	const struct duplicate_names *duplicate_names =
	    &database->syncrep->duplicate_names;
	unsigned i = contradiction_index(duplicate_names, node);

	if (i == PARTITION_NODES_MAX ||
	    moment_between_ms(duplicate_names->contrary[i].since, now) <
		CONTRARY_MS)
		return NULL;
	return duplicate_names->contrary[i].address;
}
