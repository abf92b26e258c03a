/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fencing/lease.h"

#include <string.h>
#include <sys/param.h>

#include "fencing/lease_pair.h"
#include "lib/id_list.h"

/*
 * If the lease's last renewal is older than this, more than two requests were
 * not acknowledged.
 */
#define LEASE_LATE_MS (LEASE_BEAT_MS * 5 / 2)

void
lease_return(struct lease *lease)
{
	if (lease->is_wanted || lease->returned == lease->number)
		return;
	lease->returned = lease->former = lease->number;
	lease->end = MOMENT_UNSET;
	lease->is_returning = lease->must_report = true;
}

/*
 * Handles the entry that a lease message has about its own sender. Returns true
 * if the entry says that the sender has given up its lease.
 */
static bool
handle_return(
    struct lease_peer *sender, const struct lease_echo *echo, struct moment now)
{
	struct moment over = moment_later(sender->direct_over, now);

	if (echo->number != 0 || echo->left_ms != 0)
		return false;
	/* Ignore the message if the sender's keeper has restarted since: the
	 * new process may have a lease. */
	if (echo->epoch == sender->epoch)
		sender->over = moment_earlier(sender->over, over);
	return true;
}

/* After a start of the keeper, a running primary has this long to get its first
 * lease. */
#define GRACE_MS 3000
/*
 * If the previous keeper's last renewal was older than this at its exit, the
 * node may be isolated. It then gets no grace period, because the other nodes
 * would stop waiting for its lease before that period ends.
 */
#define ISOLATED_MS 700

void
lease_init(struct lease *lease, uint64_t epoch, struct moment now)
{
	memset(lease, 0, sizeof(*lease));
	lease->epoch = epoch;
	lease->started = now;
}

struct lease_handover
lease_hand_over(const struct lease *lease, bool is_exit, struct moment now)
{
	struct lease_handover handover = { .wait_ms = lease->promised_ms };

	if (is_exit && lease->times.tolerance_s != 0 &&
	    lease_is_held(lease, now)) {
		handover.ends = lease_ends(lease);
		handover.late_ms =
		    lease->times.lease_ms - moment_left_ms(lease->end, now);
	}
	return handover;
}

void
lease_inherit(struct lease *lease, const struct lease_handover *handover)
{
	lease->inherited = *handover;
	lease->promised_ms = handover->wait_ms;
	lease->promised_until = moment_after(lease->started, handover->wait_ms);
}

void
lease_set_times(struct lease *lease, const struct lease_times *times)
{
	/*
	 * At the first call, assume that the previous keeper has promised the
	 * longest wait that this configuration allows.
	 */
	if (lease->times.lease_ms == 0) {
		lease->pair.limit_ms = times->pair_ms;
		lease->inherited.wait_ms =
		    MAX(lease->inherited.wait_ms, times->blind_ms);
	}
	lease->must_report |= times->pair_ms != lease->times.pair_ms;
	lease->times = *times;
	lease_pair_offer(lease);
}

/* Returns the node's entry, or one of zeros. */
static const struct lease_peer *
known_of(const struct lease *lease, uint32_t node)
{
	static const struct lease_peer nothing;
	const struct lease_peer *peer =
	    FIND_NODE(lease->peers, LEASE_NODES_MAX, node);

	return peer != NULL ? peer : &nothing;
}

/*
 * Returns the node's entry, and adds one if necessary. Returns NULL if there is
 * no room, which cannot happen with a supported number of nodes.
 */
static struct lease_peer *
peer_of(struct lease *lease, uint32_t node)
{
	struct lease_peer *peer =
	    FIND_NODE(lease->peers, LEASE_NODES_MAX, node);

	if (peer != NULL || node == 0)
		return peer;
	peer = FIND_NODE(lease->peers, LEASE_NODES_MAX, 0);
	if (peer != NULL)
		peer->node = node;
	return peer;
}

static void
wait_for(struct lease *lease, uint32_t node, struct moment until)
{
	struct lease_peer *peer = peer_of(lease, node);

	if (peer != NULL)
		peer->over = moment_later(peer->over, until);
}

/*
 * Counts the votes of all nodes that have acknowledged the lease request with
 * this number, including this node.
 */
static unsigned
votes_for(const struct lease *lease, uint64_t number)
{
	unsigned votes = lease->votes.device_votes;

	for (unsigned i = 0; i < lease->votes.nvoters; i++)
		if (known_of(lease, lease->votes.voters[i].node)->echoed >=
		    number)
			votes += lease->votes.voters[i].votes;
	return votes;
}

/*
 * Returns the number of the newest lease request that is too old to renew the
 * lease.
 */
static uint64_t
lease_oldest(const struct lease *lease)
{
	uint64_t nsent = MIN(lease->number, LEASE_SENT_MAX);

	return MAX(lease->number - nsent, lease->former);
}

/*
 * Renews the lease from a request that a majority has acknowledged. The lease
 * may become shorter: after the cluster's stall tolerance (tolerance.h) was
 * lowered, a node that reboots waits only for the new, shorter lease.
 */
static void
lease_grant(struct lease *lease, uint64_t number)
{
	if (number < lease->granted)
		return;
	lease->granted = number;
	lease->inherited.ends = MOMENT_UNSET;
	lease->end = lease->until[number % LEASE_SENT_MAX];
}

/*
 * Renews the lease from the newest request that enough nodes have acknowledged.
 * Starts from the newest request that corosync has delivered back to this node,
 * not from the newest one sent. Otherwise a node that is cut off from corosync
 * could renew its lease with its own vote and the quorum device's. Requests
 * from before the last change of the process group do not count, because the
 * device now votes for the present members, which may not have received them.
 */
static void
count_echoes(struct lease *lease)
{
	uint64_t oldest = lease_oldest(lease);
	uint64_t number = known_of(lease, lease->self)->echoed;

	if (lease->votes.quorum == 0 || number > lease->number)
		return;
	for (; number > oldest; number--) {
		struct moment sent = lease->sent[number % LEASE_SENT_MAX];

		if (votes_for(lease, number) < lease->votes.quorum)
			continue;
		if (sent.ms < lease->wanted_at.ms)
			return;
		lease->renewed = sent;
		lease_grant(lease, number);
		if (!lease->votes.is_tentative)
			lease_pair_cover(lease, sent);
		return;
	}
}

void
lease_on_votes(struct lease *lease, const struct lease_votes *votes)
{
	lease->votes = *votes;
	count_echoes(lease);
}

void
lease_on_group(
    struct lease *lease, uint32_t self, const uint32_t nodes[], unsigned nnodes)
{
	lease->self = self;
	lease->must_report = nnodes > 0;
	lease->former = lease->number;
	for (unsigned i = 0; i < nnodes; i++)
		(void)peer_of(lease, nodes[i]);
	for (unsigned i = 0; i < LEASE_NODES_MAX; i++)
		lease->peers[i].has_reported = false;
}

void
lease_want(struct lease *lease, bool is_wanted, struct moment now)
{
	/*
	 * A lease that was not renewed while it was unwanted may end at any
	 * moment. Discard it, or a new primary could be killed before the first
	 * renewal.
	 */
	if (is_wanted && !lease->is_wanted) {
		lease->wanted_at = now;
		lease->end = MOMENT_UNSET;
	}
	if (!is_wanted)
		lease->inherited.ends = MOMENT_UNSET;
	lease->is_wanted = is_wanted;
}

void
lease_set_hashes(struct lease *lease, const uint32_t *hashes, unsigned nhashes)
{
	if (nhashes > LEASE_HASHES_MAX ||
	    (nhashes == lease->nhashes &&
		memcmp(hashes, lease->hashes, nhashes * sizeof(hashes[0])) ==
		    0))
		return;
	lease->nhashes = nhashes;
	memcpy(lease->hashes, hashes, nhashes * sizeof(hashes[0]));
	lease->must_report = true;
}

bool
lease_has_hash(const struct lease *lease, uint32_t node, uint32_t hash)
{
	const struct lease_peer *peer = known_of(lease, node);

	return id_list_has(peer->hashes, peer->nhashes, hash);
}

static uint32_t
left_of(struct moment until, struct moment now)
{
	return (uint32_t)MIN(moment_left_ms(until, now), UINT32_MAX);
}

static struct moment
blind_period_end(const struct lease *lease)
{
	return moment_after(lease->started, lease->inherited.wait_ms);
}

/*
 * Adds two entries about this peer to the outgoing message: the acknowledgement
 * of its newest lease request and, after a change of the group, the time for
 * which it may still have a lease. The two are separate, because that lease may
 * come from requests that the other nodes have not received.
 */
static void
put_echo(struct lease *lease, struct lease_peer *peer, struct moment now,
    struct lease_beat *beat)
{
	uint32_t left_ms = left_of(peer->over, now);

	if (peer->is_due)
		beat->echoes[beat->nechoes++] = (struct lease_echo){ peer->node,
			peer->epoch, peer->number, left_ms };
	if (lease->must_report && left_ms > 0)
		beat->echoes[beat->nechoes++] =
		    (struct lease_echo){ .node = peer->node,
			    .left_ms = left_ms };
	peer->is_due = false;
}

/* After a change of the group, adds the time for which this node may still have
 * a lease. A lease that is no longer renewed remains valid until its end,
 * unless it is returned. */
static void
put_own(struct lease *lease, struct moment now, struct lease_beat *beat)
{
	int64_t guard_ms = lease->times.wait_ms - lease->times.lease_ms;
	uint32_t left_ms = left_of(moment_after(lease->end, guard_ms), now);

	if (lease->is_returning)
		beat->echoes[beat->nechoes++] =
		    (struct lease_echo){ .node = lease->self,
			    .epoch = lease->epoch };
	else if (lease->must_report && left_ms > 0)
		beat->echoes[beat->nechoes++] =
		    (struct lease_echo){ .node = lease->self,
			    .left_ms = left_ms };
	lease->is_returning = false;
}

/*
 * Returns true if the next lease message must request a renewal. An extra
 * message, which only replies to another node, does so only if the last request
 * is obsolete or old. Otherwise two nodes that get no lease would answer each
 * other's urgent requests without end.
 */
static bool
needs_request(const struct lease *lease, struct moment now)
{
	struct moment sent = lease->sent[lease->number % LEASE_SENT_MAX];

	if (!lease->is_wanted || lease->times.lease_ms == 0)
		return false;
	return lease->number == lease->former ||
	       sent.ms < lease->wanted_at.ms ||
	       moment_between_ms(sent, now) >= LEASE_BEAT_MS * 3 / 4;
}

bool
lease_next(struct lease *lease, struct moment now, struct lease_beat *ret_beat)
{
	bool is_question = needs_request(lease, now);

	memset(ret_beat, 0, sizeof(*ret_beat));
	if (lease->self == 0)
		return false;
	for (unsigned i = 0; i < LEASE_NODES_MAX; i++)
		if (lease->peers[i].node == lease->self)
			put_own(lease, now, ret_beat);
		else if (lease->peers[i].node != 0)
			put_echo(lease, &lease->peers[i], now, ret_beat);
	if (!is_question && ret_beat->nechoes == 0 && !lease->must_report)
		return false;
	ret_beat->epoch = lease->epoch;
	if (lease->times.wait_ms != 0)
		ret_beat->lease_ms =
		    (uint32_t)(lease->times.wait_ms - LEASE_TIME_MARGIN_MS);
	lease_pair_put(lease, ret_beat);
	ret_beat->blind_ms = left_of(blind_period_end(lease), now);
	ret_beat->nhashes = lease->nhashes;
	memcpy(ret_beat->hashes, lease->hashes, sizeof(lease->hashes));
	lease->must_report = false;
	if (!is_question)
		return true;
	lease->number++;
	lease->sent[lease->number % LEASE_SENT_MAX] = now;
	lease->until[lease->number % LEASE_SENT_MAX] =
	    moment_after(now, lease->times.lease_ms);
	lease->asked_ms = ret_beat->lease_ms;
	ret_beat->number = lease->number;
	/* After a late renewal the other nodes must reply at once: corosync may
	 * deliver messages only for a moment between two rings. */
	ret_beat->is_urgent = !lease_is_held(lease, now) ||
			      moment_left_ms(lease->end, now) <
				  lease->times.lease_ms - LEASE_LATE_MS;
	return true;
}

/*
 * In a cluster with a tolerance (tolerance.h), acknowledgements are sent at
 * once: the lease is too short to delay them until the next regular beat.
 */
bool
lease_hurries(const struct lease *lease)
{
	for (unsigned i = 0; i < LEASE_NODES_MAX; i++)
		if (lease->peers[i].is_due && lease->times.tolerance_s != 0)
			return true;
	return lease->must_report;
}

static void
handle_echo(
    struct lease *lease, struct lease_peer *peer, const struct lease_echo *echo)
{
	if (echo->epoch != lease->epoch || echo->number > lease->number ||
	    echo->number <= peer->echoed)
		return;
	peer->echoed = echo->number;
	if (echo->number > lease_oldest(lease))
		lease_pair_cover(
		    lease, lease->sent[echo->number % LEASE_SENT_MAX]);
}

/*
 * Returns true if this node has itself received the lease request that `echo`
 * acknowledges. In that case it already knows how long to wait for that lease.
 */
static bool
has_received(const struct lease *lease, const struct lease_echo *echo)
{
	const struct lease_peer *peer = known_of(lease, echo->node);

	return echo->number != 0 && peer->epoch == echo->epoch &&
	       peer->number >= echo->number;
}

static void
handle_echoes(struct lease *lease, struct lease_peer *sender,
    const struct lease_beat *beat, struct moment now)
{
	for (unsigned i = 0; i < beat->nechoes; i++) {
		const struct lease_echo *echo = &beat->echoes[i];

		if (echo->node == sender->node &&
		    handle_return(sender, echo, now))
			continue;
		if (echo->node == lease->self)
			handle_echo(lease, sender, echo);
		else if (echo->node != 0 && !has_received(lease, echo))
			wait_for(lease, echo->node,
			    moment_after(now, echo->left_ms));
	}
	/*
	 * A keeper that has just started does not know which leases it renewed
	 * before. Until these have expired, any node may have a lease.
	 */
	for (unsigned i = 0; beat->blind_ms != 0 && i < lease->votes.nvoters;
	     i++)
		wait_for(lease, lease->votes.voters[i].node,
		    moment_after(now, beat->blind_ms));
}

/*
 * Accepts the peer's lease request: schedules the acknowledgement, and records
 * how long this node must wait for that lease to expire.
 */
static void
lease_promise(struct lease *lease, struct lease_peer *peer, uint64_t number,
    uint32_t lease_ms, struct moment now)
{
	int64_t wait_ms =
	    MAX(lease_ms + LEASE_TIME_MARGIN_MS, lease->times.wait_ms);

	peer->number = number;
	peer->is_due = true;
	peer->over = moment_later(peer->over, moment_after(now, wait_ms));
	if (wait_ms >= moment_left_ms(lease->promised_until, now)) {
		lease->promised_ms = wait_ms;
		lease->promised_until = moment_after(now, wait_ms);
	}
	lease_pair_promise(lease, peer, now);
}

void
lease_on_beat(struct lease *lease, uint32_t sender,
    const struct lease_beat *beat, struct moment now)
{
	struct lease_peer *peer = peer_of(lease, sender);

	if (peer == NULL)
		return;
	peer->has_reported = true;
	peer->nhashes = beat->nhashes;
	memcpy(peer->hashes, beat->hashes, sizeof(peer->hashes));
	if (sender == lease->self) {
		if (beat->epoch == lease->epoch &&
		    beat->number > peer->echoed &&
		    beat->number <= lease->number)
			peer->echoed = beat->number;
	} else {
		lease_pair_on_beat(lease, peer, beat, now);
		handle_echoes(lease, peer, beat, now);
		if (beat->number != 0) {
			peer->epoch = beat->epoch;
			lease_promise(
			    lease, peer, beat->number, beat->lease_ms, now);
			lease->must_report |= beat->is_urgent;
		}
	}
	count_echoes(lease);
}

static struct moment
kill_time(const struct lease *lease)
{
	return lease_pair_limit(lease,
	    moment_after(lease->end, -lease->times.kill_ms), TOLERANCE_KILL_MS);
}

/*
 * GRACE_MS applies only until the first lease is granted, not after a lease has
 * expired.
 */
struct moment
lease_ends(const struct lease *lease)
{
	if (lease->end.ms > lease->wanted_at.ms &&
	    (lease->pair.limit_ms == 0 ||
		lease->pair.covered.ms >= lease->wanted_at.ms))
		return kill_time(lease);
	if (moment_is_set(lease->inherited.ends) &&
	    lease->inherited.late_ms > ISOLATED_MS)
		return lease->inherited.ends;
	return moment_later(
	    moment_after(lease->wanted_at, GRACE_MS), lease->inherited.ends);
}

struct moment
lease_expires(const struct lease *lease)
{
	return lease_pair_limit(lease, lease->end, 0);
}

bool
lease_is_held(const struct lease *lease, struct moment now)
{
	return moment_left_ms(kill_time(lease), now) > 0;
}

struct moment
lease_over(const struct lease *lease, uint32_t node)
{
	return moment_later(
	    blind_period_end(lease), known_of(lease, node)->over);
}

bool
lease_all_reported(
    const struct lease *lease, const uint32_t nodes[], unsigned nnodes)
{
	for (unsigned i = 0; i < nnodes; i++)
		if (!known_of(lease, nodes[i])->has_reported)
			return false;
	return nnodes > 0;
}

bool
lease_direct_equal(
    const struct lease_direct_message *a, const struct lease_direct_message *b)
{
	bool equal = a->question.group == b->question.group &&
		     a->question.epoch == b->question.epoch &&
		     a->question.number == b->question.number &&
		     a->question.lease_ms == b->question.lease_ms &&
		     a->nreplies == b->nreplies;

	for (unsigned i = 0; equal && i < a->nreplies; i++)
		equal = a->replies[i].node == b->replies[i].node &&
			a->replies[i].epoch == b->replies[i].epoch &&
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
	*ret_question = (struct lease_question){ group, lease->epoch,
		lease->number, lease->asked_ms };
	return true;
}

/*
 * Extends the time for which this node waits for the requester's lease, unless
 * the same request was already received through corosync.
 */
bool
lease_direct_on_request(struct lease *lease, uint64_t group, uint32_t asker,
    const struct lease_question *question, struct moment now)
{
	struct lease_peer *peer =
	    FIND_NODE(lease->peers, LEASE_NODES_MAX, asker);

	if (peer == NULL || asker == 0 || asker == lease->self ||
	    question->group != group || question->epoch != peer->epoch)
		return false;
	if (question->number > peer->number) {
		lease_promise(
		    lease, peer, question->number, question->lease_ms, now);
		peer->direct_over = peer->over;
	}
	return true;
}

/*
 * Counts the votes of this node and of all nodes that have acknowledged this
 * lease request by a direct message, bypassing corosync.
 */
static unsigned
direct_votes_for(const struct lease *lease, uint64_t number)
{
	unsigned votes = 0;

	for (unsigned i = 0; i < lease->votes.nvoters; i++) {
		uint32_t node = lease->votes.voters[i].node;

		if (node == lease->self ||
		    known_of(lease, node)->direct >= number)
			votes += lease->votes.voters[i].votes;
	}
	return votes;
}

void
lease_direct_count(struct lease *lease, uint32_t sender,
    const struct lease_reply *reply, struct moment now)
{
	struct lease_peer *peer =
	    FIND_NODE(lease->peers, LEASE_NODES_MAX, sender);
	uint64_t oldest = lease_oldest(lease);

	if (peer == NULL || sender == 0 || sender == lease->self ||
	    reply->node != lease->self || reply->epoch != lease->epoch ||
	    reply->number > lease->number || reply->number <= peer->direct)
		return;
	peer->direct = reply->number;
	if (lease->votes.quorum == 0 || !lease_is_held(lease, now))
		return;
	for (uint64_t number = reply->number; number > oldest; number--) {
		if (direct_votes_for(lease, number) < lease->votes.quorum)
			continue;
		lease_grant(lease, number);
		lease_pair_cover(lease, lease->sent[number % LEASE_SENT_MAX]);
		return;
	}
}
