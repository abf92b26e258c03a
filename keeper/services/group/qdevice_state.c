/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/group/qdevice_state.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "fencing/lease.h"
#include "keeper/keeper.h"
#include "keeper/services/group/connection.h"
#include "lib/why.h"

/*
 * The age that is reported for the last message of a node that has never sent
 * one. It is longer than any lease.
 */
#define NEVER_MS INT64_C(86400000)
/*
 * The quorum device counts as silent after this time; it normally sends several
 * votes a second.
 */
#define SILENT_MS 3000
/*
 * A node that was frozen needs at most this long to read its queued messages.
 */
#define QUEUED_MS 500
/*
 * A longer pause between another node's messages is a silence; a keeper reports
 * twice a second.
 */
#define GAP_MS 800

void
qdevice_state_init(struct qdevice_state *qdevice_state, struct moment now)
{
	memset(qdevice_state, 0, sizeof(*qdevice_state));
	qdevice_state->begun = now;
}

/* Returns the node's entry, and creates it if necessary. Returns NULL if there
 * is no room; the device then learns nothing about that node. */
static struct qdevice_state_node *
find_node(struct qdevice_state *qdevice_state, uint32_t node)
{
	for (unsigned i = 0; i < qdevice_state->nnodes; i++)
		if (qdevice_state->nodes[i].node == node)
			return &qdevice_state->nodes[i];
	if (qdevice_state->nnodes == PARTITION_NODES_MAX)
		return NULL;
	qdevice_state->nodes[qdevice_state->nnodes] =
	    (struct qdevice_state_node){ .node = node,
		    .here = qdevice_state->begun };
	return &qdevice_state->nodes[qdevice_state->nnodes++];
}

void
qdevice_state_on_group(struct qdevice_state *qdevice_state,
    const struct partition_group *group, struct moment now)
{
	for (unsigned i = 0; i < qdevice_state->nnodes; i++) {
		if (qdevice_state->nodes[i].is_here)
			qdevice_state->nodes[i].here = now;
		qdevice_state->nodes[i].is_here = false;
	}
	for (unsigned i = 0; i < group->nnodes; i++) {
		struct qdevice_state_node *node =
		    find_node(qdevice_state, group->nodes[i]);

		if (node != NULL)
			node->is_here = true;
	}
	qdevice_state->ring =
	    group->nnodes > 0 ? group->ring : (struct ring){ .seq = 0 };
}

/*
 * alone_ms is how soon after its last message another node may act without this
 * one. That node waits for a lease and a second after the last acknowledgement
 * of a lease. But its last message may have arrived here late, by the time that
 * corosync needs to form a new ring. So alone_ms is only half of the lease, or
 * in a cluster of two nodes half of pair.limit_ms.
 */
void
qdevice_state_on_lease(
    struct qdevice_state *qdevice_state, const struct lease *lease)
{
	int64_t limit_ms = lease->pair.limit_ms;

	qdevice_state->self = lease->self;
	qdevice_state->lease_ms = lease->times.lease_ms;
	qdevice_state->limit_ms = limit_ms;
	qdevice_state->alone_ms =
	    (limit_ms != 0 ? limit_ms : lease->times.lease_ms) / 2;
}

/*
 * Restarts the time for which this node of a pair may serve without contact,
 * because a message from the other node has arrived. The first message after a
 * silence may have been queued while this node was frozen, so it counts only if
 * more follow.
 */
static void
extend_cover(struct qdevice_state *qdevice_state, struct moment now)
{
	if (moment_between_ms(qdevice_state->received, now) > GAP_MS)
		qdevice_state->resumed = now;
	qdevice_state->received = now;
	if (moment_between_ms(qdevice_state->resumed, now) >= QUEUED_MS)
		qdevice_state->covered = now;
}

void
qdevice_state_on_message(struct qdevice_state *qdevice_state, uint32_t sender,
    const struct view_summary *view, struct moment now)
{
	struct qdevice_state_node *node = find_node(qdevice_state, sender);

	if (view->record == NULL || !view->is_active)
		return;
	qdevice_state->complete = view->record->view;
	if (node == NULL)
		return;
	node->has_received = true;
	node->received_at = now;
	if (sender != qdevice_state->self)
		extend_cover(qdevice_state, now);
}

bool
qdevice_state_on_vote(struct qdevice_state *qdevice_state,
    const struct qdevice_vote *vote, struct moment now)
{
	bool before = qdevice_state->vote.may_act &&
		      ring_equal(qdevice_state->vote.ring, vote->ring);
	bool changed = before != vote->may_act ||
		       !ring_equal(qdevice_state->vote.ring, vote->ring);

	/*
	 * The device's permission for this partition to act (may_act) stays
	 * valid within one Corosync ring, even if the device was restarted and
	 * has forgotten it.
	 */
	qdevice_state->vote = *vote;
	qdevice_state->vote.may_act |= before;
	qdevice_state->voted_at = now;
	return changed;
}

bool
qdevice_state_has_recent_vote(
    const struct qdevice_state *qdevice_state, struct moment now)
{
	return moment_is_recent(qdevice_state->voted_at, SILENT_MS, now);
}

struct reach
qdevice_state_reach(
    const struct qdevice_state *qdevice_state, struct moment now)
{
	if (!qdevice_state_has_recent_vote(qdevice_state, now))
		return (struct reach){ 0 };
	return (struct reach){ qdevice_state->vote.ngateways & 0xff,
		qdevice_state->vote.nanswering & 0xff };
}

enum qdevice_declaration
qdevice_state_declaration(
    const struct qdevice_state *qdevice_state, struct moment now)
{
	return qdevice_state_has_recent_vote(qdevice_state, now)
		   ? (enum qdevice_declaration)qdevice_state->vote.declaration
		   : QDEVICE_UNDECLARED;
}

bool
qdevice_state_may_act(
    const struct qdevice_state *qdevice_state, struct ring ring)
{
	return qdevice_state->vote.may_act &&
	       ring_equal(qdevice_state->vote.ring, ring);
}

bool
qdevice_state_may_renew(
    const struct qdevice_state *qdevice_state, struct ring ring)
{
	const struct qdevice_vote *vote = &qdevice_state->vote;

	return (vote->may_act || vote->has_evidence != 0) &&
	       ring_equal(vote->ring, ring);
}

bool
qdevice_state_may_switch_off(
    const struct qdevice_state *qdevice_state, struct moment now)
{
	return qdevice_state_has_recent_vote(qdevice_state, now) &&
	       qdevice_state->vote.may_switch_off != 0 &&
	       ring_equal(qdevice_state->vote.ring, qdevice_state->ring);
}

bool
qdevice_state_is_holding(
    const struct qdevice_state *qdevice_state, struct moment now)
{
	return qdevice_state_has_recent_vote(qdevice_state, now) &&
	       !qdevice_state_may_act(qdevice_state, qdevice_state->ring);
}

static void
add_echo(const struct qdevice_state_node *node, struct moment now,
    struct qdevice *qdevice)
{
	struct qdevice_echo *echo = &qdevice->echoes[qdevice->nechoes++];

	echo->node = node->node;
	echo->received_ms = node->has_received
				? moment_between_ms(node->received_at, now)
				: NEVER_MS;
	echo->sent_ms = node->is_here ? 0 : moment_between_ms(node->here, now);
}

void
qdevice_state_fill_status(const struct qdevice_state *qdevice_state,
    uint32_t self, const struct view_summary *view, struct moment now,
    struct qdevice *ret_status)
{
	const struct record *record = view->record;

	memset(ret_status, 0, sizeof(*ret_status));
	ret_status->ring = qdevice_state->ring;
	ret_status->lease_ms = qdevice_state->lease_ms;
	for (unsigned i = 0; i < qdevice_state->nnodes; i++)
		if (qdevice_state->nodes[i].node != self)
			add_echo(&qdevice_state->nodes[i], now, ret_status);
	if (record == NULL)
		return;
	ret_status->view = record->view;
	for (unsigned i = 0; i < record->nmembers; i++)
		ret_status->members[ret_status->nmembers++] =
		    record->members[i];
	ret_status->is_active = view->is_active;
	ret_status->is_complete =
	    view->is_common && record->view != 0 &&
	    (view->is_active || qdevice_state->complete == record->view ||
		(record->nmembers == 1 && record->members[0] == self));
	ret_status->record_view = record->view;
	ret_status->record_seq = record->seq;
	ret_status->has_primary = record->primary.node == self;
}

/*
 * The quorum device stops treating this node's record as up to date
 * ("continuity", quorumd/decide_vote.h) when echo->received_ms reaches
 * status->lease_ms. Raises received_ms so that this happens within left_ms.
 */
static void
end_continuity(
    const struct qdevice *status, int64_t left_ms, struct qdevice_echo *echo)
{
	if (echo->received_ms < status->lease_ms - left_ms)
		echo->received_ms = status->lease_ms - left_ms;
}

/*
 * The members' leases may differ in length. Sets status->lease_ms to the
 * longest, because the quorum device must wait until every lease has expired.
 * Returns the shortest, after which this node's record may be out of date.
 */
static int64_t
compare_leases(const struct lease *lease, struct qdevice *status)
{
	int64_t shortest_ms = status->lease_ms;

	for (unsigned i = 0; i < LEASE_NODES_MAX; i++) {
		const struct lease_peer *peer = &lease->peers[i];
		bool is_member = false;

		for (unsigned k = 0; k < status->nmembers; k++)
			is_member |= status->members[k] == peer->node;
		if (!is_member || peer->lease_ms == 0)
			continue;
		if (peer->lease_ms < shortest_ms)
			shortest_ms = peer->lease_ms;
		if (peer->lease_ms > status->lease_ms)
			status->lease_ms = peer->lease_ms;
	}
	return shortest_ms;
}

void
qdevice_state_apply_limits(struct qdevice_state *qdevice_state,
    const struct lease *lease, const struct lease_evidence *evidence,
    struct moment now, struct qdevice *status)
{
	int64_t limit_ms = lease->pair.limit_ms, shortest_ms, left_ms;

	if (lease->times.tolerance_s == 0 && limit_ms == 0)
		return;
	shortest_ms = compare_leases(lease, status);
	lease_pair_extend(limit_ms, evidence, now, &qdevice_state->covered);
	left_ms = moment_left_ms(
	    moment_after(qdevice_state->covered, limit_ms - TOLERANCE_KILL_MS),
	    now);
	for (unsigned i = 0; i < status->nechoes; i++) {
		struct qdevice_echo *echo = &status->echoes[i];

		if (lease_pair_is_over(lease, evidence) &&
		    echo->received_ms >= lease->pair.peer_ms)
			status->fenced |= (uint16_t)(1u << i);
		end_continuity(status, shortest_ms - echo->received_ms, echo);
		if (limit_ms != 0)
			end_continuity(status, left_ms, echo);
	}
}

static const char *
refusal_text(enum qdevice_off off)
{
	switch (off) {
	case QDEVICE_OFF_UNKNOWN:
		return "the quorum device knows no such node";
	case QDEVICE_OFF_MAY_BE_SAID:
		return "";
	case QDEVICE_OFF_IS_HERE:
		return "it is with this node";
	case QDEVICE_OFF_NOT_NEEDED:
		return "this node has the quorum device's vote without that";
	case QDEVICE_OFF_NO_HELP:
		return "this node would get no vote by that alone: the last "
		       "line of gaussha-quorumd in the log says what is "
		       "missing";
	case QDEVICE_OFF_LIVES:
		return "it is still alive";
	case QDEVICE_OFF_NOT_IN_VIEW:
		return "it had left before, so nothing waits for it";
	case QDEVICE_OFF_NOT_SEEN:
		return "this node's keeper was started since, and cannot know "
		       "what the other node did";
	}
	return "";
}

static enum qdevice_off
find_off(const struct qdevice_vote *vote, uint32_t node)
{
	for (unsigned i = 0; i < vote->nnodes && i < QDEVICE_NODES_MAX; i++)
		if (vote->nodes[i].node == node)
			return (enum qdevice_off)vote->nodes[i].off;
	return QDEVICE_OFF_UNKNOWN;
}

static void
refuse(struct answer *answer, const char *sentence)
{
	answer->kind = ANSWER_REFUSED;
	why_set(&answer->why, "%s", sentence);
}

static bool
is_confirmed_off(const struct qdevice_state *qdevice_state, uint32_t node)
{
	for (unsigned i = 0; i < qdevice_state->confirmed.n; i++)
		if (qdevice_state->confirmed.nodes[i] == node)
			return true;
	return false;
}

static bool
confirm_off(struct qdevice_state *qdevice_state,
    const struct qdevice_occasion *occasion, uint32_t node)
{
	if (!qdevice_same_occasion(
		&qdevice_state->confirmed.occasion, occasion))
		qdevice_state->confirmed.n = 0;
	qdevice_state->confirmed.occasion = *occasion;
	if (is_confirmed_off(qdevice_state, node) ||
	    qdevice_state->confirmed.n == QDEVICE_NODES_MAX)
		return false;
	qdevice_state->confirmed.nodes[qdevice_state->confirmed.n++] = node;
	return true;
}

/*
 * Fills in the answer with the time since the node's last message, and the time
 * since the node may have begun to act alone. Returns false if no message from
 * it is known.
 */
static bool
fill_times(const struct qdevice_state *qdevice_state, uint32_t node,
    struct moment now, struct answer *answer)
{
	for (unsigned i = 0; i < qdevice_state->nnodes; i++) {
		const struct qdevice_state_node *one = &qdevice_state->nodes[i];

		if (one->node != node || !one->has_received)
			continue;
		answer->heard_ms = moment_between_ms(one->received_at, now);
		answer->alone_ms = answer->heard_ms - qdevice_state->alone_ms;
		return true;
	}
	return false;
}

bool
qdevice_state_confirm_off(const struct request *request, uint32_t node,
    struct qdevice_state *qdevice_state, struct moment now,
    struct answer *ret_answer)
{
	const struct qdevice_vote *vote = &qdevice_state->vote;
	enum qdevice_off off = find_off(vote, node);

	if (!qdevice_state_has_recent_vote(qdevice_state, now)) {
		refuse(ret_answer, "this node's quorum device does not answer");

		return false;
	}
	if (off != QDEVICE_OFF_MAY_BE_SAID) {
		refuse(ret_answer, refusal_text(off));
		return false;
	}
	if (!fill_times(qdevice_state, node, now, ret_answer)) {
		refuse(ret_answer, "this node's keeper was started since, and "
				   "cannot know when it was last heard");
		return false;
	}
	ret_answer->occasion = vote->occasion;
	if (!request->off.confirms)
		return false;
	if (!qdevice_same_occasion(&request->off.occasion, &vote->occasion)) {
		refuse(ret_answer,
		    "the situation has changed since you were asked");
		return false;
	}
	return confirm_off(qdevice_state, &vote->occasion, node);
}

void
qdevice_state_add_confirmed(
    const struct qdevice_state *qdevice_state, struct qdevice *ret_status)
{
	if (qdevice_state->confirmed.n == 0 ||
	    !qdevice_same_occasion(&qdevice_state->confirmed.occasion,
		&qdevice_state->vote.occasion))
		return;
	ret_status->occasion = qdevice_state->confirmed.occasion;
	ret_status->noff = qdevice_state->confirmed.n;
	memcpy(ret_status->off, qdevice_state->confirmed.nodes,
	    qdevice_state->confirmed.n *
		sizeof(qdevice_state->confirmed.nodes[0]));
}

/*
 * How long the quorum device's report stays valid that another host answers ARP
 * requests for a missing node.
 */
#define FOREIGN_VALID_MS 3000

void
qdevice_state_note_foreign(
    struct qdevice_state *qdevice_state, const char *text, struct moment now)
{
	qdevice_state->foreign_noted_at = now;
	if (sscanf(text, "%" SCNu32 " %17[0-9a-f:]",
		&qdevice_state->foreign_node, qdevice_state->foreign_host) != 2)
		qdevice_state->foreign_node = 0;
}

void
qdevice_state_why_foreign(
    const struct keeper *keeper, struct moment now, struct why *ret_why)
{
	const struct qdevice_state *qdevice_state = &keeper->qdevice_state;

	why_set(ret_why, "%s", "");
	if (qdevice_state->foreign_node != 0 &&
	    moment_between_ms(qdevice_state->foreign_noted_at, now) <
		FOREIGN_VALID_MS)
		why_set(ret_why,
		    "the host %s answers ARP for %s, which is missing: the "
		    "quorum device takes %s for alive",
		    qdevice_state->foreign_host,
		    connection_name_of(keeper, qdevice_state->foreign_node),
		    connection_name_of(keeper, qdevice_state->foreign_node));
}
