/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/wal_forecast.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "keeper/peers.h"
#include "keeper/replication/former_names.h"

/* Less than this, and less than a quarter of the limit, is no reason for a
 * warning. */
#define MUCH_MB 2048
/* An active subscriber can lag by a few files without WAL piling up. */
#define PILE_MB  64
#define TEXT_MAX 32

uint32_t
wal_forecast_kept_mb(
    const struct peers *peers, const struct peer *peer, struct moment now)
{
	const struct report *primary = peers_primary(peers, now);
	struct lsn has = peer->rate.last.end;
	uint64_t mb;

	if (primary == NULL || peer->node == primary->node ||
	    !peer->has_report || !peer->report.has_database ||
	    peer->report.cascaded || has.bytes > primary->lsn.bytes ||
	    (peers_presence(peer, now) != PEERS_AWAY && peer->report.receiving))
		return 0;
	mb = (primary->lsn.bytes - has.bytes) >> 20;
	return mb < primary->survey.wal.mb ? (uint32_t)mb
					   : primary->survey.wal.mb;
}

static const char *
size_text(uint32_t mb, char buf[TEXT_MAX])
{
	if (mb < 10240)
		snprintf(buf, TEXT_MAX, "%u MB", mb);
	else
		snprintf(buf, TEXT_MAX, "%u GB", mb >> 10);
	return buf;
}

static void
append_time_to_full(struct wal_forecast *forecast)
{
	int64_t minutes = (forecast->full_in_s + 59) / 60;
	bool is_soon = minutes < 120;

	if (forecast->full_in_s >= 0)
		why_set(&forecast->warning,
		    "%s; at this rate its disk would be full in %" PRId64 " %s",
		    forecast->warning.text, is_soon ? minutes : minutes / 60,
		    is_soon ? "min" : "h");
}

static void
warn_of_node(const struct report *primary, const char *node, uint32_t mb,
    struct wal_forecast *forecast)
{
	const struct wal_kept *wal = &primary->survey.wal;
	uint32_t limit_mb = wal->limit_kb / 1024 + 1;
	char size[TEXT_MAX];

	why_set(&forecast->warning,
	    "%s keeps %s of WAL, because %s does not stream", primary->name,
	    size_text(mb, size), node);
	append_time_to_full(forecast);
	if (limit_mb < (uint64_t)wal->mb + wal->free_mb)
		why_set(&forecast->warning,
		    "%s, but beyond %s %s is given up and must be rebuilt",
		    forecast->warning.text, size_text(limit_mb, size), node);
	why_set(&forecast->remedy,
	    "start %s, or if it is lost: pcs cluster node remove %s --skip-offline",
	    node, node);
}

static void
warn_of_slot(const struct report *primary, bool is_dropped,
    struct wal_forecast *forecast)
{
	const struct slot *slot = &primary->survey.slots.oldest;
	char size[TEXT_MAX];

	why_set(&forecast->warning,
	    "%s keeps %s of WAL for the %s replication slot %s", primary->name,
	    size_text(slot->mb, size), slot->is_logical ? "logical" : "unused",
	    slot->name);
	append_time_to_full(forecast);
	if (is_dropped)
		why_set(&forecast->warning,
		    "%s, but the slot is dropped before",
		    forecast->warning.text);
	why_set(&forecast->remedy,
	    "start its reader, or: select pg_drop_replication_slot('%s'); in gsql, on %s",
	    slot->name, primary->name);
}

/* Returns the node for which most WAL is kept, or NULL. */
static const struct peer *
find_absent(const struct peers *peers, const struct former_names *names,
    struct moment now, uint32_t *ret_mb)
{
	const struct peer *absent = NULL;

	*ret_mb = 0;
	for (unsigned i = 0; i < peers->npeers; i++) {
		const struct peer *peer = &peers->peer[i];
		uint32_t mb = wal_forecast_kept_mb(peers, peer, now);

		if (mb > *ret_mb &&
		    !former_names_have(names, peer->report.application_name)) {
			*ret_mb = mb;
			absent = peer;
		}
	}
	return absent;
}

static bool
is_much(const struct wal_kept *wal, uint32_t mb)
{
	return mb >= PILE_MB && (mb >= MUCH_MB || mb >= wal->limit_kb / 4096 ||
				    mb >= wal->free_mb);
}

void
wal_forecast_make(const struct peers *peers, const struct former_names *names,
    bool is_limited, struct moment now, struct wal_forecast *ret_forecast)
{
	const struct report *primary = peers_primary(peers, now);
	const struct peer *absent;
	const struct slot *slot;
	uint32_t mb;
	uint64_t rate;

	*ret_forecast = (struct wal_forecast){ .full_in_s = -1 };
	if (primary == NULL || primary->survey.wal.mb == 0)
		return;
	slot = &primary->survey.slots.oldest;
	absent = find_absent(peers, names, now, &mb);
	rate = wal_rate_get(&peers_get(peers, primary->node)->rate);
	ret_forecast->slot_mb = slot->mb;
	if (rate != 0 && (absent != NULL || slot->mb >= PILE_MB ||
			     primary->survey.archive.nwaiting * 16 >= PILE_MB))
		ret_forecast->full_in_s =
		    (int64_t)(((uint64_t)primary->survey.wal.free_mb << 20) /
			      rate);
	if (absent != NULL && is_much(&primary->survey.wal, mb) &&
	    (mb >= slot->mb ||
		strcmp(slot->name, absent->report.application_name) == 0))
		warn_of_node(primary, absent->report.name, mb, ret_forecast);
	else if (is_much(&primary->survey.wal, slot->mb))
		warn_of_slot(primary,
		    is_limited && decide_overwrite_is_proof(
				      former_names_slot_content(names, slot)),
		    ret_forecast);
}
