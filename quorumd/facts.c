/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "quorumd/facts.h"

#include <string.h>

#include "lib/array.h"
#include "quorumd/decide_tie.h"
#include "quorumd/declaration.h"

/* The keeper is queried three times a second. If its last answer is older than
 * this, the keeper is considered dead. */
#define KEEPER_SILENT_MS 2500

#define HUNG_MS 3000
/*
 * In a cluster that is configured to tolerate stalls (fencing/tolerance.h),
 * Corosync counts as hung once it has been silent for the tolerated time plus
 * this time. It is longer than DEVICE_WORKER_BEAT_MS, but so short that this
 * node gives up the vote while Corosync on the other nodes still waits for
 * their device's vote.
 */
#define HUNG_BEYOND_MS 700

/* Enough for Pacemaker to elect a DC, and for IPMI to switch a server off. */
#define SWITCH_MS 15000

/* Sets of nodes refer to indices in the configuration. */
_Static_assert(VOTE_NODES_MAX == CONFIG_NODES_MAX, "one bound for both");

static bool
is_here(const struct facts *facts, unsigned index)
{
	return facts->members >> index & 1;
}

static void
apply_echo(const struct facts *facts, const struct qdevice_echo *echo,
    struct vote_keeper_state *keeper)
{
	unsigned index = config_index(&facts->config, echo->node);
	/*
	 * The keeper measured the ages received_ms and sent_ms at some time
	 * between this daemon's request and its answer. Assume the earliest
	 * possible time for `heard` and the latest for `sent`, which is the
	 * safe side.
	 */
	struct moment heard = moment_after(facts->asked, -echo->received_ms);
	struct moment sent = moment_after(facts->answered, -echo->sent_ms);

	if (index == VOTE_NODES_MAX || is_here(facts, index))
		return;
	if (keeper->members >> index & 1)
		keeper->heard = moment_earlier(keeper->heard, heard);
	if (moment_between_ms(keeper->sent, sent) > 0)
		keeper->sent = sent;
}

/* Returns true if all missing nodes that the keeper reports are in `fenced`, a
 * set of indices into its echoes. */
static bool
are_fenced(const struct facts *facts, unsigned fenced)
{
	const struct qdevice *reported = &facts->qdevice;
	unsigned nmissing = 0;

	for (unsigned i = 0; i < reported->nechoes; i++) {
		unsigned index =
		    config_index(&facts->config, reported->echoes[i].node);

		if (index == VOTE_NODES_MAX || is_here(facts, index))
			continue;
		if ((fenced >> i & 1) == 0)
			return false;
		nmissing++;
	}
	return nmissing > 0;
}

/*
 * Returns false if the keeper reports no lease acknowledgement for some node
 * that is missing from its last view (agreed membership). That node then counts
 * as never having acknowledged this node's lease.
 */
static bool
has_all_echoes(
    const struct facts *facts, const struct vote_keeper_state *keeper)
{
	uint32_t reported = 0;

	EACH_OF (echo, facts->qdevice.echoes, facts->qdevice.nechoes)
		reported |= config_set(&facts->config, &echo->node, 1);
	return (keeper->members & ~facts->members & ~reported) == 0;
}

static void
fill_keeper_state(const struct facts *facts, struct moment now,
    struct vote_keeper_state *keeper)
{
	const struct qdevice *reported = &facts->qdevice;
	bool is_fresh =
	    facts->has_keeper_state &&
	    moment_between_ms(facts->answered, now) < KEEPER_SILENT_MS;

	keeper->view = reported->view;
	keeper->nmembers = reported->nmembers;
	keeper->members =
	    config_set(&facts->config, reported->members, reported->nmembers);
	keeper->is_known = is_fresh && facts->ring.seq != 0 &&
			   ring_equal(reported->ring, facts->ring) &&
			   reported->lease_ms > 0;
	keeper->is_complete = reported->is_complete;
	keeper->is_active = is_fresh && reported->is_active;
	keeper->has_switch = reported->has_switch != 0;
	keeper->is_entitled = reported->is_entitled != 0;
	keeper->lease_ms = reported->lease_ms;
	keeper->rank =
	    (struct vote_rank){ reported->record_view, reported->record_seq,
		    reported->has_primary, facts->config.self };
	keeper->heard = now;
	keeper->sent = moment_after(now, -reported->lease_ms - VOTE_GUARD_MS);
	EACH_OF (echo, reported->echoes, reported->nechoes)
		apply_echo(facts, echo, keeper);
	if (has_all_echoes(facts, keeper)) {
		keeper->are_fenced =
		    is_fresh && are_fenced(facts, reported->fenced);
		keeper->are_switched_off =
		    is_fresh && are_fenced(facts, reported->switched_off);
	} else {
		keeper->heard = moment_after(now, -reported->lease_ms);
		keeper->sent = now;
	}
}

static void
fill_report(const struct facts *facts, const struct peer_liveness_peer *peer,
    struct moment now, struct vote_report *report)
{
	const struct peer_message *message = &peer->message;

	if (!peer->has_message || !ring_equal(message->ring, facts->ring) ||
	    moment_between_ms(peer->message_at, now) >=
		PEER_LIVENESS_MESSAGE_MS)
		return;
	report->is_there = true;
	report->has_keeper = message->has_keeper;
	report->view = message->view;
	report->members = config_set(
	    &facts->config, message->members.ids, message->members.n);
	report->nmembers = message->nmembers;
	report->is_complete = message->is_complete;
	report->is_continuous = message->is_continuous;
	report->is_entitled = message->is_entitled;
	report->has_gateway = message->has_gateway;
	report->hears =
	    config_set(&facts->config, message->hears.ids, message->hears.n);
	report->yielded = config_set(
	    &facts->config, message->yielded.ids, message->yielded.n);
	report->is_due = message->is_due;
	report->rank = message->rank;
}

static bool
lives(const struct facts *facts, unsigned index, struct moment now)
{
	return facts->setting.only_signed
		   ? peer_liveness_speaks(&facts->liveness, index, now)
		   : peer_liveness_lives(&facts->liveness, index, now);
}

static void
fill_missing(const struct facts *facts, unsigned index, struct moment now,
    struct vote_facts *ret)
{
	const struct peer_liveness_peer *peer = &facts->liveness.peers[index];

	if (lives(facts, index, now))
		ret->hears |= NODE_BIT(index);
	if (decide_tie_yield_counts(peer->yields, facts->qdevice.view))
		ret->yielded |= NODE_BIT(index);
	/*
	 * A node that still reports the former ring must not take precedence
	 * over this one, so ignore its rank. Its Corosync may hang, in which
	 * case it gives up the vote, and both nodes would have given it up.
	 */
	if (facts->config.tolerance_s != 0 &&
	    ring_equal(peer->message.ring, facts->former_ring))
		return;
	if (peer->has_message &&
	    moment_between_ms(peer->message_at, now) < PEER_LIVENESS_MESSAGE_MS)
		ret->ranks[index] = peer->message.rank;
}

/*
 * Returns the administrator's confirmation that missing nodes are off. A
 * confirmation for an earlier run of this daemon does not count.
 */
static struct vote_off
find_off(const struct facts *facts)
{
	const struct qdevice *reported = &facts->qdevice;
	struct vote_off off = { .nodes = 0 };

	if (!facts->has_keeper_state || reported->occasion.epoch == 0 ||
	    reported->occasion.epoch != facts->epoch)
		return off;
	off.nodes = config_set(&facts->config, reported->off, reported->noff);
	off.ring = reported->occasion.ring;
	off.view = reported->occasion.view;
	off.turn = reported->occasion.turn;
	return off;
}

/* True if only a power switch lets a half continue that is not entitled. */
static bool
uses_switch(const struct facts *facts)
{
	return facts->qdevice.has_switch != 0 && !facts->setting.is_single;
}

/*
 * Gives a power switch SWITCH_MS more time. This node waits that much longer on
 * silence if any node may count on it. Its own continuity lasts that much
 * longer if all missing nodes have promised to wait.
 */
static void
allow_for_switch(const struct facts *facts, struct vote_facts *ret)
{
	uint32_t missing = ret->keeper.members & ~facts->members, promised = 0;

	for (unsigned i = 0; i < config_count(&facts->config); i++)
		if (facts->liveness.peers[i].message.uses_switch)
			promised |= NODE_BIT(i);
	if (uses_switch(facts) || (missing & promised) != 0)
		ret->switch_ms = SWITCH_MS;
	if (uses_switch(facts) && missing != 0 && (missing & ~promised) == 0)
		ret->keeper.heard = moment_after(ret->keeper.heard, SWITCH_MS);
}

static const char *
find_error(const struct facts *facts)
{
	if (facts->setting.error.text[0] != '\0')
		return facts->setting.error.text;
	if (facts->error.text[0] != '\0')
		return facts->error.text;
	return NULL;
}

void
facts_fill(
    const struct facts *facts, struct moment now, struct vote_facts *ret_facts)
{
	unsigned n = config_count(&facts->config);

	memset(ret_facts, 0, sizeof(*ret_facts));
	ret_facts->now = now;
	ret_facts->has_corosync = facts->has_corosync && facts->ring.seq != 0;
	ret_facts->error = find_error(facts);
	ret_facts->nnodes = n;
	ret_facts->self = config_index(&facts->config, facts->config.self);
	ret_facts->ring = facts->members;
	ret_facts->ring_id = facts->ring;
	ret_facts->ring_since = facts->ring_since;
	ret_facts->decision_ms = facts->setting.decision_ms;
	ret_facts->has_gateway = facts->setting.needed > 0 &&
				 facts->ngateways >= facts->setting.needed;
	ret_facts->gateway = declaration_gateway(facts);
	ret_facts->off = find_off(facts);
	fill_keeper_state(facts, now, &ret_facts->keeper);
	allow_for_switch(facts, ret_facts);
	for (unsigned i = 0; i < n; i++) {
		if (i == ret_facts->self)
			continue;
		if (is_here(facts, i))
			fill_report(facts, &facts->liveness.peers[i], now,
			    &ret_facts->reports[i]);
		else
			fill_missing(facts, i, now, ret_facts);
	}
}

static void
list_nodes(
    const struct config *config, uint32_t set, struct peer_message_nodes *nodes)
{
	nodes->n = 0;
	NODE_SET_EACH (i, set)
		nodes->ids[nodes->n++] = config->nodes[i].id;
}

void
facts_fill_message(const struct facts *facts,
    const struct vote_verdict *verdict, struct moment now,
    struct peer_message *ret_message)
{
	const struct vote_report *report = &verdict->report;
	uint32_t relayed = 0, hears = report->hears;

	memset(ret_message, 0, sizeof(*ret_message));
	ret_message->sender = facts->config.self;
	ret_message->installation = facts->qdevice.installation;
	ret_message->ring = facts->ring;
	ret_message->has_corosync = facts->has_corosync;
	ret_message->has_keeper = report->has_keeper;
	ret_message->is_complete = report->is_complete;
	ret_message->is_continuous = report->is_continuous;
	ret_message->is_entitled = report->is_entitled;
	ret_message->uses_switch = uses_switch(facts);
	declaration_announce(facts, ret_message);
	ret_message->has_gateway = report->has_gateway;
	ret_message->is_due = report->is_due;
	ret_message->casts = verdict->cast;
	ret_message->may_act = verdict->may_act;
	ret_message->view = report->view;
	list_nodes(&facts->config, report->members, &ret_message->members);
	ret_message->nmembers = report->nmembers;
	ret_message->yields = verdict->yields;
	ret_message->rank = report->rank;
	/*
	 * Also list the living members of the ring among the nodes that this
	 * one hears, because the peer's facts_pair_update() needs them. The
	 * vote ignores these entries.
	 */
	NODE_SET_EACH (i, facts->members)
		if (facts->config.tolerance_s != 0 && lives(facts, i, now))
			hears |= NODE_BIT(i);
	list_nodes(&facts->config, hears, &ret_message->hears);
	list_nodes(&facts->config, report->yielded, &ret_message->yielded);
	for (unsigned i = 0; i < config_count(&facts->config); i++)
		if (peer_liveness_hears_relay(&facts->liveness, i, now))
			relayed |= NODE_BIT(i);
	list_nodes(&facts->config, relayed, &ret_message->relayed);
}

int64_t
facts_hung_ms(const struct facts *facts)
{
	int64_t tolerance_ms = (int64_t)facts->config.tolerance_s * 1000;

	return tolerance_ms == 0 ? HUNG_MS : tolerance_ms + HUNG_BEYOND_MS;
}

enum qdevice_relay
facts_relay(const struct facts *facts, struct moment now)
{
	unsigned self = config_index(&facts->config, facts->config.self);
	unsigned n = 0, ways = 0;

	if (!facts->setting.relays)
		return QDEVICE_RELAY_OFF;
	NODE_SET_EACH (i, facts->members & ~NODE_BIT(self)) {
		n++;
		ways += peer_liveness_hears_relay(&facts->liveness, i, now);
		ways += peer_liveness_is_relayed(
		    &facts->liveness, i, facts->config.self, now);
	}
	if (n == 0)
		return QDEVICE_RELAY_NOT_TRIED;
	if (ways == 2 * n)
		return QDEVICE_RELAY_WORKS;
	return ways == 0 ? QDEVICE_RELAY_NONE : QDEVICE_RELAY_ONE_WAY;
}

#define PAUSE_MS 500
/*
 * A node sends at least one message in this time, so it has sent one if it has
 * reached the gateway for this long.
 */
#define MESSAGE_MS 250
/*
 * When a peer reports that it hears this node, its last packet from this node
 * is assumed to be this old. The real age can be up to PEER_LIVENESS_WINDOW_MS;
 * TOLERANCE_PAIR_GUARD_MS covers the difference.
 */
#define REPORT_AGE_MS 400
/*
 * A pair gathers evidence (fencing/lease_pair.h) only if the interval of the
 * gateway pings, and the time to detect a dead gateway, are within these
 * bounds. With slower pings the evidence is too old to feed a watchdog, and a
 * node that has passed its time limit could still believe that the gateway
 * answers.
 */
#define INTERVAL_MAX_MS 300
#define DOWN_MAX_MS     1000

/*
 * A pair that depends on a power switch has no limit, because the switch must
 * have worked before the other node can act.
 */
static bool
is_possible(const struct facts *facts)
{
	const struct gateway_rules *rules = &facts->setting.rules;

	if (uses_switch(facts))
		return false;
	return facts->config.nnodes == 2 && facts->config.tolerance_s != 0 &&
	       facts->setting.needed > 0 &&
	       rules->interval_ms <= INTERVAL_MAX_MS &&
	       rules->interval_ms * rules->tries_down <= DOWN_MAX_MS;
}

/*
 * Returns true if enough gateways have answered all pings sent between `from`
 * and `to`.
 */
static bool
have_answered(const struct setting *setting, const struct gateway gateways[],
    struct moment from, struct moment to)
{
	unsigned n = 0;

	EACH_OF (gateway, gateways, setting->ngateways)
		n += moment_is_set(gateway->first) &&
		     gateway->first.ms <= from.ms && gateway->last.ms >= to.ms;
	return n >= setting->needed;
}

/*
 * Returns the time since which enough gateways have answered every ping, or now
 * if they have not.
 */
static struct moment
reached_since(const struct setting *setting, const struct gateway gateways[],
    struct moment now)
{
	struct moment since = now;

	EACH_OF (gateway, gateways, setting->ngateways)
		if (have_answered(
			setting, gateways, gateway->first, gateway->first))
			since = moment_earlier(since, gateway->first);
	return since;
}

/*
 * Returns the end of the last period of MESSAGE_MS in which enough gateways
 * answered every ping, or 0.
 */
static struct moment
reached_last(const struct setting *setting, const struct gateway gateways[])
{
	struct moment last = { 0 };

	EACH_OF (gateway, gateways, setting->ngateways)
		if (have_answered(setting, gateways,
			moment_after(gateway->last, -MESSAGE_MS),
			gateway->last))
			last = moment_later(last, gateway->last);
	return last;
}

/*
 * Returns the time of the peer's last sign of life. As for the vote, only
 * messages count if only_signed is set.
 */
static struct moment
silent_since(const struct facts *facts, const struct peer_liveness_peer *peer,
    struct moment now)
{
	if (facts->setting.only_signed && !peer->messages_came)
		return now;
	return moment_later(facts->liveness.since,
	    peer_liveness_last_sign(peer, facts->setting.only_signed));
}

/*
 * Returns when the peer last received a packet from this node, according to the
 * peer's report, or 0.
 */
static struct moment
heard_by_peer(const struct facts *facts, const struct peer_liveness_peer *peer)
{
	if (!peer_message_lists(&peer->message.hears, facts->config.self))
		return MOMENT_UNSET;
	return moment_after(peer->message_at, -REPORT_AGE_MS);
}

static bool
may_act_on_silence(const struct facts *facts)
{
	enum vote_gateway gateway = declaration_gateway(facts);

	return gateway == VOTE_GATEWAY_SINGLE ||
	       (gateway == VOTE_GATEWAY_ANY && facts->qdevice.is_entitled != 0);
}

/*
 * Returns the last time at which the peer is known not to have been preparing
 * to take over, or 0. A peer prepares for that while it reaches the gateway and
 * receives nothing from this node ("quiet" in facts.h).
 */
static struct moment
find_cover(const struct pair_evidence *pair, const struct facts *facts,
    const struct peer_liveness_peer *peer, struct moment silent,
    struct moment reached)
{
	struct moment heard = heard_by_peer(facts, peer);

	/*
	 * A peer that has reported not hearing this node may still be running,
	 * and preparing to take over.
	 */
	if (peer->has_message && !moment_is_set(heard))
		return heard;
	if (moment_between_ms(silent, reached) >= PEER_LIVENESS_WINDOW_MS &&
	    may_act_on_silence(facts))
		return reached;
	/*
	 * If the peer sends no messages but answers pings, it receives this
	 * node's packets, or else its quorum device hangs.
	 */
	if (!facts->setting.only_signed &&
	    moment_between_ms(peer->message_at, reached) >=
		PEER_LIVENESS_WINDOW_MS)
		heard = moment_after(
		    peer->seen_at[PEER_LIVENESS_ECHO], -MESSAGE_MS);
	/*
	 * Packets that are read right after a pause of this process may be old.
	 */
	if (heard.ms < pair->awake.ms)
		return MOMENT_UNSET;
	return moment_earlier(heard, reached);
}

bool
facts_pair_is_quiet(const struct pair_evidence *pair)
{
	return moment_between_ms(pair->evidence.quiet, pair->evidence.at) >
	       INTERVAL_MAX_MS;
}

void
facts_pair_update(struct pair_evidence *pair, const struct facts *facts,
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
	if (decide_tie_yield_counts(peer->yields, facts->qdevice.view))
		evidence->covered = now;
	else
		evidence->covered = moment_later(evidence->covered,
		    find_cover(pair, facts, peer, silent, reached));
}
