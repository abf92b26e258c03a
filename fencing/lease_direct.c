/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fencing/lease_direct.h"

#include <string.h>

#include "fencing/lease_pair.h"
#include "fencing/lease_parts.h"

bool
lease_direct_equal(const struct lease_words *a, const struct lease_words *b)
{
	bool equal = a->question.group == b->question.group &&
		     a->question.life == b->question.life &&
		     a->question.number == b->question.number &&
		     a->question.lease_ms == b->question.lease_ms &&
		     a->nreplies == b->nreplies;

	for (unsigned i = 0; equal && i < a->nreplies; i++)
		equal = a->replies[i].node == b->replies[i].node &&
			a->replies[i].life == b->replies[i].life &&
			a->replies[i].number == b->replies[i].number;
	return equal;
}

bool
lease_direct_ask(const struct lease *lease, uint64_t group, struct moment now,
    struct lease_question *ret_question)
{
	memset(ret_question, 0, sizeof(*ret_question));
	if (!lease->is_wanted || !lease_is_held(lease, now) ||
	    lease->number == lease->former ||
	    moment_between_ms(lease->renewed, now) < LEASE_LATE_MS)
		return false;
	*ret_question = (struct lease_question){ group, lease->life,
		lease->number, lease->asked_ms };
	return true;
}

/* Sets the wait for the requester's lease, unless the same beat was already
 * received through corosync. */
bool
lease_direct_hear(struct lease *lease, uint64_t group, uint32_t asker,
    const struct lease_question *question, struct moment now)
{
	struct lease_peer *peer = lease_find_peer(lease, asker);

	if (peer == NULL || asker == 0 || asker == lease->self ||
	    question->group != group || question->life != peer->life)
		return false;
	if (question->number > peer->number) {
		lease_promise(
		    lease, peer, question->number, question->lease_ms, now);
		peer->direct_over = peer->over;
	}
	return true;
}

/* Counts the votes of this node and of all nodes that have acknowledged this
 * beat by a direct message. */
static unsigned
votes_for(struct lease *lease, uint64_t number)
{
	unsigned votes = 0;

	for (unsigned i = 0; i < lease->votes.nvoters; i++) {
		uint32_t node = lease->votes.voters[i].node;
		const struct lease_peer *peer = lease_find_peer(lease, node);

		if (node == lease->self ||
		    (peer != NULL && peer->direct >= number))
			votes += lease->votes.voters[i].votes;
	}
	return votes;
}

void
lease_direct_count(struct lease *lease, uint32_t sender,
    const struct lease_reply *reply, struct moment now)
{
	struct lease_peer *peer = lease_find_peer(lease, sender);
	uint64_t oldest = lease_oldest(lease);

	if (peer == NULL || sender == 0 || sender == lease->self ||
	    reply->node != lease->self || reply->life != lease->life ||
	    reply->number > lease->number || reply->number <= peer->direct)
		return;
	peer->direct = reply->number;
	if (lease->votes.quorum == 0 || !lease_is_held(lease, now))
		return;
	for (uint64_t number = reply->number; number > oldest; number--) {
		if (votes_for(lease, number) < lease->votes.quorum)
			continue;
		lease_grant(lease, number);
		lease_pair_cover(lease, lease->sent[number % LEASE_SENT_MAX]);
		return;
	}
}
