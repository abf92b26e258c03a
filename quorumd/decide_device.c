/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "quorumd/decide_device.h"

/*
 * Returns true if the peer runs, has this node in its last view (the keepers'
 * agreed membership), and has not yet accepted that this node gives up the
 * vote. A peer whose ring is changing reports no view, and is assumed to have
 * this node in it.
 */
static bool
awaits_yield(
    const struct peer_liveness_peer *peer, uint32_t self, struct moment now)
{
	return peer->has_message &&
	       moment_between_ms(peer->message_at, now) <
		   PEER_LIVENESS_MESSAGE_MS &&
	       peer->message.has_corosync &&
	       (!peer->message.has_keeper ||
		   peer_message_lists(&peer->message.members, self)) &&
	       !peer_message_lists(&peer->message.yielded, self);
}

bool
decide_exit(
    const struct facts *facts, struct moment signalled, struct moment now)
{
	int64_t limit_ms =
	    facts->has_corosync ? EXIT_NOTICE_MS : EXIT_LATEST_MS;

	if (moment_between_ms(signalled, now) >= limit_ms)
		return true;
	for (unsigned i = 0; i < config_count(&facts->config); i++)
		if (awaits_yield(
			&facts->liveness.peers[i], facts->config.self, now))
			return false;
	return true;
}

bool
decide_register(const struct register_facts *facts)
{
	if (facts->is_registered || facts->waited_ms >= REGISTER_WAIT_MS)
		return true;
	return facts->settled_ms >= REGISTER_SETTLED_MS &&
	       (facts->linked & ~facts->members) == 0;
}

/* Returns true if this partition would get the vote if it were proven that the
 * missing nodes do not act. */
static bool
waits_for_evidence(enum vote_reason reason)
{
	return reason == VOTE_AWAITS_SWITCH || reason == VOTE_NO_CONTINUITY ||
	       reason == VOTE_NO_GATEWAY || reason == VOTE_GATEWAY_PAUSED ||
	       reason == VOTE_NOT_ENTITLED || reason == VOTE_LIFE_SEEN;
}

enum qdevice_off
decide_off(const struct vote_facts *facts, const struct vote_verdict *verdict,
    unsigned index)
{
	if (facts->ring >> index & 1)
		return QDEVICE_OFF_IS_HERE;
	if (verdict->cast && verdict->reason != VOTE_AWAITS_SWITCH)
		return QDEVICE_OFF_NOT_NEEDED;
	if (!waits_for_evidence(verdict->reason))
		return QDEVICE_OFF_NO_HELP;
	if (facts->hears >> index & 1)
		return QDEVICE_OFF_LIVES;
	if (!(facts->keeper.members >> index & 1))
		return QDEVICE_OFF_NOT_IN_VIEW;
	if (!facts->keeper.is_complete)
		return QDEVICE_OFF_NOT_SEEN;
	return QDEVICE_OFF_MAY_BE_SAID;
}

bool
decide_peer_counts(const struct facts *facts,
    const struct peer_message *message, const struct ip *from)
{
	unsigned index = config_index(&facts->config, message->sender);

	if (index == VOTE_NODES_MAX)
		return false;
	/*
	 * Reject a sender if the random number that identifies its records (its
	 * installation) differs from the one that the keeper knows for its node
	 * id. A sender in the ring is accepted: it may be a new node that the
	 * keeper has not recorded yet.
	 */
	for (unsigned i = 0; i < facts->qdevice.nechoes; i++) {
		const struct qdevice_echo *echo = &facts->qdevice.echoes[i];

		if (echo->node == message->sender &&
		    (facts->members >> index & 1) == 0 &&
		    echo->installation != 0 && message->installation != 0 &&
		    echo->installation != message->installation &&
		    message->epoch != facts->liveness.peers[index].member_epoch)
			return false;
	}
	/*
	 * A gateway may replace the source address of a message that it relays.
	 * So a relayed message is also accepted if it has the node's known
	 * epoch, the random number of its daemon's present run.
	 */
	return config_has_address(&facts->config, message->sender, from) ||
	       (message->way == PEER_MESSAGE_RELAYED &&
		   message->epoch ==
		       facts->liveness.peers[index].message.epoch);
}
