/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qdevice/decide_device.h"

static bool
has_node(const struct peer_message_nodes *nodes, uint32_t id)
{
	for (unsigned i = 0; i < nodes->n; i++)
		if (nodes->ids[i] == id)
			return true;
	return false;
}

/* Returns true if the peer runs, has this node in its last view, and has not
 * accepted a yield from it. During a change of the ring it reports no view. */
static bool
awaits_yield(
    const struct peer_liveness_peer *peer, uint32_t self, struct moment now)
{
	return peer->has_message &&
	       moment_between_ms(peer->message_at, now) <
		   PEER_LIVENESS_MESSAGE_MS &&
	       peer->message.has_corosync &&
	       (!peer->message.has_keeper ||
		   has_node(&peer->message.members, self)) &&
	       !has_node(&peer->message.yielded, self);
}

bool
decide_exit(
    const struct facts *facts, struct moment signalled, struct moment now)
{
	int64_t limit_ms =
	    facts->has_corosync ? EXIT_NOTICE_MS : EXIT_LATEST_MS;

	if (moment_between_ms(signalled, now) >= limit_ms)
		return true;
	for (unsigned i = 0; i < facts->config.nnodes && i < VOTE_NODES_MAX;
	     i++)
		if (awaits_yield(
			&facts->liveness.peers[i], facts->config.self, now))
			return false;
	return true;
}
