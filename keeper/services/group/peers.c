/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/group/peers.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "fencing/tolerance.h"
#include "gauss/sessions/session.h"
#include "keeper/core/record/region.h"
#include "lib/array.h"
#include "lib/id_list.h"

/*
 * A standby counts as close to the primary if it lags by at most this. Even one
 * that keeps up may seem to lag so much, because the two report at different
 * times.
 */
#define NEAR_BYTES (UINT64_C(16) * 1024 * 1024)
/*
 * A standby lacks WAL only if the primary's position has moved this much later
 * than its own. A node sends two reports in this time.
 */
#define ADVANCED_MS 1000
/*
 * A standby that lacks WAL and receives none for this long counts as cut off. A
 * working stream is quicker, even on a busy host.
 */
#define CUT_OFF_MS 2000

/* If the table is full, a node that has left the group makes room. */
static void
add_member(struct peers *peers, uint32_t node)
{
	unsigned at = 0;

	if (peers->npeers == PARTITION_NODES_MAX) {
		while (at < peers->npeers && peers->peer[at].is_member)
			at++;
		if (at == peers->npeers)
			return;
		peers->npeers--;
		memmove(&peers->peer[at], &peers->peer[at + 1],
		    (peers->npeers - at) * sizeof(peers->peer[0]));
	}
	for (at = peers->npeers++; at > 0 && peers->peer[at - 1].node > node;
	     at--)
		peers->peer[at] = peers->peer[at - 1];
	peers->peer[at] = (struct peer){ .node = node, .is_member = true };
}

void
peers_regroup(struct peers *peers, const uint32_t nodes[], unsigned n)
{
	/* The known members are marked first, so that adding a new node does
	 * not drop one of them from the table. */
	EACH_OF (peer, peers->peer, peers->npeers) {
		peer->has_run &= peer->is_member;
		peer->is_member = id_list_has(nodes, n, peer->node);
		peer->is_current = false;
	}
	for (unsigned i = 0; i < n; i++)
		if (peers_get(peers, nodes[i]) == NULL)
			add_member(peers, nodes[i]);
}

/*
 * Tracks a standby's replay from its own report. A standby that has not
 * streamed since its start knows the end of its WAL only after replay.
 */
static void
note_own_replay(struct peer *peer, struct moment now)
{
	const struct report *report = &peer->report;
	bool has_end = report->receiving || report->replayed_all ||
		       lsn_cmp(report->lsn, report->replayed) > 0;
	struct replay_sample sample = { report->replayed,
		has_end ? report->lsn : (struct lsn){ 0 },
		.is_held = report->survey.is_replay_paused ||
			   report->obstacles.reader[0] != '\0' };

	if (report->replayed.bytes != 0)
		wal_replay_note(&peer->replay, &sample, now);
	else if (!report->running || (report->answered && !report->receiving))
		peer->replay = (struct replay_progress){ 0 };
}

/*
 * True if the standby is missing WAL that the primary has. The positions of an
 * idle primary and its standby may differ by a few bytes, so the primary's
 * position must also have moved later than the standby's.
 */
static bool
lacks_wal(const struct peer *standby, const struct peer *primary)
{
	return primary != NULL && standby->report.receiving &&
	       report_has_position(&standby->report) &&
	       lsn_cmp(standby->report.lsn, primary->report.lsn) < 0 &&
	       moment_between_ms(standby->moved, primary->moved) >= ADVANCED_MS;
}

static void
note_lack(struct peers *peers, struct moment now)
{
	const struct report *report = peers_primary(peers, now);
	const struct peer *primary =
	    report == NULL ? NULL : peers_get(peers, report->node);

	for (unsigned i = 0; i < peers->npeers; i++)
		(void)moment_lasted_ms(&peers->peer[i].lacks_since,
		    lacks_wal(&peers->peer[i], primary), now);
}

bool
peers_post(struct peers *peers, const struct report *report, struct moment now)
{
	struct peer *peer = FIND_NODE(peers->peer, peers->npeers, report->node);

	if (peer == NULL || !peer->is_member)
		return false;
	if (!peer->has_report || peer->report.term != report->term ||
	    lsn_cmp(peer->report.lsn, report->lsn) != 0) {
		peer->moved = now;
		peer->stream_opened = peer->lacks_since = MOMENT_UNSET;
	}
	if (report->receiving && !peer->report.receiving &&
	    !moment_is_set(peer->stream_opened))
		peer->stream_opened = now;
	peer->report = *report;
	peer->received_at = now;
	peer->tolerance_s = peers->tolerance_s;
	peer->has_report = true;
	peer->is_current = true;
	peer->has_run |= report->running;
	wal_rate_note(&peer->rate, report->lsn, now);
	note_own_replay(peer, now);
	note_lack(peers, now);
	return true;
}

enum peers_presence
peers_presence(const struct peer *peer, struct moment now)
{
	if (!peer->is_member)
		return PEERS_AWAY;
	if (!peer->is_current)
		return PEERS_WAITING;
	return moment_between_ms(peer->received_at, now) >=
		       tolerance_silence_ms(peer->tolerance_s, REPORT_OLD_MS)
		   ? PEERS_OLD
		   : PEERS_REPORTING;
}

const struct peer *
peers_get(const struct peers *peers, uint32_t node)
{
	return FIND_NODE(peers->peer, peers->npeers, node);
}

int
peers_member_index(const struct peers *peers, uint32_t node)
{
	int index = 0;

	for (unsigned i = 0; i < peers->npeers; i++) {
		if (!peers->peer[i].is_member)
			continue;
		if (peers->peer[i].node == node)
			return index;
		index++;
	}
	return -1;
}

const struct peer *
peers_named(const struct peers *peers, const char *name)
{
	for (unsigned i = 0; i < peers->npeers; i++)
		if (peers->peer[i].has_report &&
		    strcmp(peers->peer[i].report.name, name) == 0)
			return &peers->peer[i];
	return NULL;
}

const struct report *
peers_find(const struct peers *peers, uint32_t node, struct moment now)
{
	const struct peer *peer = peers_get(peers, node);

	return peer != NULL && peers_presence(peer, now) == PEERS_REPORTING
		   ? &peer->report
		   : NULL;
}

const struct report *
peers_after(const struct peers *peers, uint32_t node, struct moment now)
{
	for (unsigned i = 0; i < peers->npeers; i++)
		if (peers->peer[i].node > node &&
		    peers_presence(&peers->peer[i], now) == PEERS_REPORTING)
			return &peers->peer[i].report;
	return NULL;
}

bool
peers_all_reporting(const struct peers *peers, struct moment now)
{
	for (unsigned i = 0; i < peers->npeers; i++)
		if (peers->peer[i].is_member &&
		    peers_presence(&peers->peer[i], now) != PEERS_REPORTING)
			return false;
	return true;
}

const char *
peers_name(const struct peers *peers, uint32_t node)
{
	static char numbers[4][24];
	static unsigned turn;
	const struct peer *peer = peers_get(peers, node);

	if (peer != NULL && peer->report.name[0] != '\0')
		return peer->report.name;
	if (node >= REGION_NODE)
		return "the other region";
	if (node >= RULE_STRANGERS)
		return "a standby that the cluster does not manage";
	turn = (turn + 1) % 4;
	snprintf(numbers[turn], sizeof(numbers[turn]), "node %u", node);
	return numbers[turn];
}

const char *
peers_presence_text(enum peers_presence presence)
{
	static const char *const texts[] = {
		[PEERS_REPORTING] = "heard",
		[PEERS_OLD] = "silent",
		[PEERS_WAITING] = "not heard yet",
		[PEERS_AWAY] = "away",
	};

	return texts[presence];
}

const struct report *
peers_primary(const struct peers *peers, struct moment now)
{
	const struct report *found = NULL;

	PEERS_EACH_REPORTING (report, peers, now)
		if (report->role == ROLE_PRIMARY && report->running &&
		    (found == NULL || report->term > found->term))
			found = report;
	return found;
}

/*
 * Measures the time without WAL up to the standby's last report and not up to
 * now, because only a report shows that no WAL has arrived.
 */
bool
peers_is_cut_off(const struct peers *peers, uint32_t node, struct moment now)
{
	const struct peer *peer = peers_get(peers, node);

	return peer != NULL && peers_primary(peers, now) != NULL &&
	       moment_is_set(peer->lacks_since) &&
	       moment_between_ms(peer->lacks_since, peer->received_at) >=
		   CUT_OFF_MS;
}

bool
peers_have_locked_primary(const struct peers *peers, struct moment now)
{
	return PEERS_ANY(report, peers, now, report_is_locked_primary(report));
}

bool
peers_is_near(
    const struct peers *peers, const struct report *report, struct moment now)
{
	const struct report *primary = peers_primary(peers, now);

	return primary != NULL && report->receiving &&
	       !peers_is_cut_off(peers, report->node, now) &&
	       report->lsn.bytes + NEAR_BYTES >= primary->lsn.bytes;
}

const struct peer *
peers_sender(const struct peers *peers, const struct sender *sender)
{
	for (unsigned i = 0; i < peers->npeers; i++)
		if (peers->peer[i].has_report &&
		    strcasecmp(peers->peer[i].report.application_name,
			sender->name) == 0)
			return &peers->peer[i];
	return NULL;
}

static const struct peers *named;

static const char *
name_of(uint32_t node)
{
	return peers_name(named, node);
}

const char *(*peers_names(const struct peers *peers))(uint32_t node)
{
	named = peers;
	return name_of;
}
