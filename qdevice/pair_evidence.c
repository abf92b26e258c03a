/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qdevice/pair_evidence.h"

#define PAUSE_MS 500
/* A node that reaches the gateway for this long has sent a message meanwhile.
 */
#define MESSAGE_MS 250
/* A node reports for PEER_LIVENESS_WINDOW_MS that it hears another. The rest of
 * that time is in TOLERANCE_PAIR_GUARD_MS. */
#define REPORT_AGE_MS 400
/* With slower pings the evidence is too old to feed a watchdog, and a node that
 * has passed its limit could still believe that the gateway answers. */
#define INTERVAL_MAX_MS 300
#define DOWN_MAX_MS     1000

static bool
is_possible(const struct facts *facts)
{
	const struct gateway_rules *rules = &facts->setting.rules;

	return facts->config.nnodes == 2 && facts->config.tolerance_s != 0 &&
	       facts->setting.needed > 0 &&
	       rules->interval_ms <= INTERVAL_MAX_MS &&
	       rules->interval_ms * rules->tries_down <= DOWN_MAX_MS;
}

/* Returns true if enough gateways have answered all pings in that period. */
static bool
have_answered(const struct setting *setting, const struct gateway gateways[],
    struct moment from, struct moment to)
{
	unsigned n = 0;

	for (unsigned i = 0; i < setting->ngateways; i++)
		n += gateways[i].first.ms != 0 &&
		     gateways[i].first.ms <= from.ms &&
		     gateways[i].last.ms >= to.ms;
	return n >= setting->needed;
}

/* Returns since when no ping was lost, or now. */
static struct moment
reached_since(const struct setting *setting, const struct gateway gateways[],
    struct moment now)
{
	struct moment since = now;

	for (unsigned i = 0; i < setting->ngateways; i++)
		if (have_answered(setting, gateways, gateways[i].first,
			gateways[i].first))
			since = moment_earlier(since, gateways[i].first);
	return since;
}

/* Returns when this node last reached the gateways for MESSAGE_MS, or 0. */
static struct moment
reached_last(const struct setting *setting, const struct gateway gateways[])
{
	struct moment last = { 0 };

	for (unsigned i = 0; i < setting->ngateways; i++)
		if (have_answered(setting, gateways,
			moment_after(gateways[i].last, -MESSAGE_MS),
			gateways[i].last))
			last = moment_later(last, gateways[i].last);
	return last;
}

/* Returns the time of the last sign of life, as the vote counts them. */
static struct moment
silent_since(const struct facts *facts, const struct peer_liveness_peer *peer,
    struct moment now)
{
	struct moment since = facts->liveness.since;
	bool only_signed = facts->setting.only_signed;

	if (only_signed && !peer->messages_came)
		return now;
	for (unsigned i = 0; i < PEER_LIVENESS_SIGNS; i++)
		if (!only_signed || i == PEER_LIVENESS_DIRECT ||
		    i == PEER_LIVENESS_RELAYED)
			since = moment_later(since, peer->seen_at[i]);
	return since;
}

/* Returns when the peer last heard this node by its own report, or 0. */
static struct moment
heard_by_peer(const struct facts *facts, const struct peer_liveness_peer *peer)
{
	for (unsigned i = 0; i < peer->message.hears.n; i++)
		if (peer->message.hears.ids[i] == facts->config.self)
			return moment_after(peer->message_at, -REPORT_AGE_MS);
	return (struct moment){ 0 };
}

/* Returns the last time at which the peer is known not to have been quiet, or
 * 0. */
static struct moment
find_cover(const struct pair_evidence *pair, const struct facts *facts,
    const struct peer_liveness_peer *peer, struct moment silent,
    struct moment reached)
{
	struct moment heard = heard_by_peer(facts, peer);

	/* A node that has reported to be deaf may still be running. */
	if (peer->has_message && heard.ms == 0)
		return heard;
	if (moment_between_ms(silent, reached) >= PEER_LIVENESS_WINDOW_MS)
		return reached;
	/* A host that answers pings hears this one, or its device hangs. */
	if (!facts->setting.only_signed &&
	    moment_between_ms(peer->message_at, reached) >=
		PEER_LIVENESS_WINDOW_MS)
		heard = moment_after(
		    peer->seen_at[PEER_LIVENESS_ECHO], -MESSAGE_MS);
	/* What is read right after a pause may be old. */
	if (heard.ms < pair->awake.ms)
		return (struct moment){ 0 };
	return moment_earlier(heard, reached);
}

bool
pair_evidence_is_quiet(const struct pair_evidence *pair)
{
	return moment_between_ms(pair->evidence.quiet, pair->evidence.at) >
	       INTERVAL_MAX_MS;
}

void
pair_evidence_update(struct pair_evidence *pair, const struct facts *facts,
    const struct gateway gateways[], struct moment now)
{
	unsigned other = facts->config.nodes[0].id == facts->config.self;
	const struct peer_liveness_peer *peer = &facts->liveness.peers[other];
	struct lease_evidence *evidence = &pair->evidence;
	struct moment silent, reached;

	if (!is_possible(facts)) {
		*evidence = (struct lease_evidence){ 0 };
		return;
	}
	if (moment_between_ms(evidence->at, now) > PAUSE_MS)
		pair->awake = now;
	silent = moment_later(silent_since(facts, peer, now), pair->awake);
	reached = reached_last(&facts->setting, gateways);
	evidence->at = now;
	evidence->quiet =
	    moment_later(silent, reached_since(&facts->setting, gateways, now));
	if (peer->yields != 0 && peer->yields >= facts->qdevice.view)
		evidence->covered = now;
	else
		evidence->covered = moment_later(evidence->covered,
		    find_cover(pair, facts, peer, silent, reached));
}
