/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/group/qdevice_state.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "fencing/lease.h"
#include "keeper/keeper.h"
#include "lib/array.h"
#include "lib/id_list.h"
#include "lib/why.h"

/* The reported age of a message that never came; longer than any lease. */
#define NEVER_MS INT64_C(86400000)
/* The device votes several times a second; after this it counts as silent. */
#define SILENT_MS 3000
/* A node that was frozen reads its queued messages within this time. */
#define QUEUED_MS 500
/*
 * A longer pause between another node's messages is a silence; a keeper reports
 * twice a second.
 */
#define GAP_MS 800

void
qdevice_state_init(struct qdevice_state *state, struct moment now)
{
	*state = (struct qdevice_state){ .begun = now };
}

/* Returns the node's entry, and creates it if necessary. Returns NULL if there
 * is no room; the device then learns nothing about that node. */
static struct qdevice_state_node *
find_node(struct qdevice_state *state, uint32_t node)
{
	struct qdevice_state_node *known =
	    FIND_NODE(state->nodes, state->nnodes, node);

	if (known != NULL || state->nnodes == PARTITION_NODES_MAX)
		return known;
	known = &state->nodes[state->nnodes++];
	*known = (struct qdevice_state_node){ node, .here = state->begun };
	return known;
}

void
qdevice_state_on_group(struct qdevice_state *state,
    const struct partition_group *group, struct moment now)
{
	for (unsigned i = 0; i < state->nnodes; i++) {
		if (state->nodes[i].is_here)
			state->nodes[i].here = now;
		state->nodes[i].is_here = false;
	}
	for (unsigned i = 0; i < group->nnodes; i++) {
		struct qdevice_state_node *node =
		    find_node(state, group->nodes[i]);

		if (node != NULL)
			node->is_here = true;
	}
	state->ring =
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
qdevice_state_on_lease(struct qdevice_state *state, const struct lease *lease)
{
	int64_t limit_ms = lease->pair.limit_ms;

	state->self = lease->self;
	state->lease_ms = lease->times.lease_ms;
	state->limit_ms = limit_ms;
	state->alone_ms =
	    (limit_ms != 0 ? limit_ms : lease->times.lease_ms) / 2;
}

/*
 * Restarts the time for which this node of a pair may serve without contact,
 * because a message from the other node has arrived. The first message after a
 * silence may have been queued while this node was frozen, so it counts only if
 * more follow.
 */
static void
extend_cover(struct qdevice_state *state, struct moment now)
{
	if (moment_between_ms(state->received, now) > GAP_MS)
		state->resumed = now;
	state->received = now;
	if (moment_between_ms(state->resumed, now) >= QUEUED_MS)
		state->covered = now;
}

void
qdevice_state_on_message(struct qdevice_state *state, uint32_t sender,
    const struct view_summary *view, struct moment now)
{
	struct qdevice_state_node *node = find_node(state, sender);

	if (view->record == NULL || !view->is_active)
		return;
	state->complete = view->record->view;
	if (node == NULL)
		return;
	node->has_received = true;
	node->received_at = now;
	if (sender != state->self)
		extend_cover(state, now);
}

bool
qdevice_state_on_vote(struct qdevice_state *state,
    const struct qdevice_vote *vote, struct moment now)
{
	bool before =
	    state->vote.may_act && ring_equal(state->vote.ring, vote->ring);
	bool changed = before != vote->may_act ||
		       !ring_equal(state->vote.ring, vote->ring);

	/*
	 * The device's permission for this partition to act (may_act) stays
	 * valid within one Corosync ring, even if the device was restarted and
	 * has forgotten it.
	 */
	state->vote = *vote;
	state->vote.may_act |= before;
	state->voted_at = now;
	return changed;
}

bool
qdevice_state_has_recent_vote(
    const struct qdevice_state *state, struct moment now)
{
	return moment_is_recent(state->voted_at, SILENT_MS, now);
}

struct reach
qdevice_state_reach(const struct qdevice_state *state, struct moment now)
{
	if (!qdevice_state_has_recent_vote(state, now))
		return (struct reach){ 0 };
	return (struct reach){ state->vote.ngateways & 0xff,
		state->vote.nanswering & 0xff };
}

enum qdevice_declaration
qdevice_state_declaration(const struct qdevice_state *state, struct moment now)
{
	return qdevice_state_has_recent_vote(state, now)
		   ? (enum qdevice_declaration)state->vote.declaration
		   : QDEVICE_UNDECLARED;
}

bool
qdevice_state_may_act(const struct qdevice_state *state, struct ring ring)
{
	return state->vote.may_act && ring_equal(state->vote.ring, ring);
}

bool
qdevice_state_may_renew(const struct qdevice_state *state, struct ring ring)
{
	const struct qdevice_vote *vote = &state->vote;

	return (vote->may_act || vote->has_evidence != 0) &&
	       ring_equal(vote->ring, ring);
}

bool
qdevice_state_may_switch_off(
    const struct qdevice_state *state, struct moment now)
{
	return qdevice_state_has_recent_vote(state, now) &&
	       state->vote.may_switch_off != 0 &&
	       ring_equal(state->vote.ring, state->ring);
}

bool
qdevice_state_is_holding(const struct qdevice_state *state, struct moment now)
{
	return qdevice_state_has_recent_vote(state, now) &&
	       !qdevice_state_may_act(state, state->ring);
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
qdevice_state_fill_status(const struct qdevice_state *state, uint32_t self,
    const struct view_summary *view, struct moment now,
    struct qdevice *ret_status)
{
	const struct record *record = view->record;

	memset(ret_status, 0, sizeof(*ret_status));
	ret_status->ring = state->ring;
	ret_status->lease_ms = state->lease_ms;
	EACH_OF (node, state->nodes, state->nnodes)
		if (node->node != self)
			add_echo(node, now, ret_status);
	if (record == NULL)
		return;
	ret_status->view = record->view;
	for (unsigned i = 0; i < record->nmembers; i++)
		ret_status->members[ret_status->nmembers++] =
		    record->members[i];
	ret_status->is_active = view->is_active;
	ret_status->is_complete =
	    view->is_common && record->view != 0 &&
	    (view->is_active || state->complete == record->view ||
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

	EACH_OF (peer, lease->peers, LEASE_NODES_MAX) {
		if (peer->lease_ms == 0 ||
		    !id_list_has(status->members, status->nmembers, peer->node))
			continue;
		shortest_ms = MIN(shortest_ms, peer->lease_ms);
		status->lease_ms = MAX(status->lease_ms, peer->lease_ms);
	}
	return shortest_ms;
}

void
qdevice_state_apply_limits(struct qdevice_state *state,
    const struct lease *lease, const struct lease_evidence *evidence,
    struct moment now, struct qdevice *status)
{
	int64_t limit_ms = lease->pair.limit_ms, shortest_ms, left_ms;

	if (lease->times.tolerance_s == 0 && limit_ms == 0)
		return;
	shortest_ms = compare_leases(lease, status);
	lease_pair_extend(limit_ms, evidence, now, &state->covered);
	left_ms = moment_left_ms(
	    moment_after(state->covered, limit_ms - TOLERANCE_KILL_MS), now);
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

/*
 * Returns why an administrator cannot confirm that the node is off, or NULL.
 * Fills in the answer with the time since the node's last message, and the time
 * since the node may have begun to act alone.
 */
static const char *
refuse_off(const struct qdevice_state *state, const struct request *request,
    uint32_t node, struct moment now, struct answer *answer,
    bool *ret_may_change)
{
	static const char *const texts[] = {
		[QDEVICE_OFF_UNKNOWN] = "the quorum device knows no such node",
		[QDEVICE_OFF_IS_HERE] = "it is with this node",
		[QDEVICE_OFF_NOT_NEEDED] =
		    "this node has the quorum device's vote without that",
		[QDEVICE_OFF_NO_HELP] =
		    "this node would get no vote by that alone: the last line of gaussha-quorumd in the log says what is missing",
		[QDEVICE_OFF_LIVES] = "it is still alive",
		[QDEVICE_OFF_NOT_IN_VIEW] =
		    "it had left before, so nothing waits for it",
		[QDEVICE_OFF_NOT_SEEN] =
		    "this node's keeper was started since, and cannot know what the other node did",
	};
	const struct qdevice_vote *vote = &state->vote;
	const struct qdevice_state_node *last =
	    FIND_NODE(state->nodes, state->nnodes, node);
	const struct qdevice_node *found =
	    FIND_NODE(vote->nodes, MIN(vote->nnodes, QDEVICE_NODES_MAX), node);
	const unsigned off = found != NULL ? found->off : QDEVICE_OFF_UNKNOWN;
	const bool is_silent = !qdevice_state_has_recent_vote(state, now);

	/* Corosync reports a new ring before the device decides about it. */
	*ret_may_change = is_silent || off == QDEVICE_OFF_NO_HELP ||
			  !ring_equal(vote->ring, state->ring);
	if (is_silent)
		return "this node's quorum device does not answer";
	if (off != QDEVICE_OFF_MAY_BE_SAID)
		return off < sizeof(texts) / sizeof(texts[0]) ? texts[off] : "";
	if (last == NULL || !last->has_received)
		return "this node's keeper was started since, and cannot know when it was last heard";
	answer->heard_ms = moment_between_ms(last->received_at, now);
	answer->alone_ms = answer->heard_ms - state->alone_ms;
	answer->occasion = vote->occasion;
	if (request->off.confirms &&
	    !qdevice_same_occasion(&request->off.occasion, &vote->occasion))
		return "the situation has changed since you were asked";
	return NULL;
}

bool
qdevice_state_confirm_off(const struct request *request, uint32_t node,
    struct qdevice_state *state, struct moment now, struct answer *ret_answer)
{
	bool may_change;
	const char *refusal =
	    refuse_off(state, request, node, now, ret_answer, &may_change);
	struct qdevice_confirmed *confirmed = &state->confirmed;

	if (refusal != NULL) {
		ret_answer->kind = may_change ? ANSWER_WAITING : ANSWER_REFUSED;
		return why_fail(&ret_answer->why, "%s", refusal);
	}
	if (!request->off.confirms)
		return false;
	if (!qdevice_same_occasion(&confirmed->occasion, &state->vote.occasion))
		confirmed->n = 0;
	confirmed->occasion = state->vote.occasion;
	if (id_list_has(confirmed->nodes, confirmed->n, node) ||
	    confirmed->n == QDEVICE_NODES_MAX)
		return false;
	confirmed->nodes[confirmed->n++] = node;
	return true;
}

void
qdevice_state_add_confirmed(
    const struct qdevice_state *state, struct qdevice *ret_status)
{
	if (state->confirmed.n == 0 ||
	    !qdevice_same_occasion(
		&state->confirmed.occasion, &state->vote.occasion))
		return;
	ret_status->occasion = state->confirmed.occasion;
	ret_status->noff = state->confirmed.n;
	memcpy(ret_status->off, state->confirmed.nodes,
	    state->confirmed.n * sizeof(state->confirmed.nodes[0]));
}

/*
 * How long the quorum device's report stays valid that another host answers ARP
 * requests for a missing node.
 */
#define FOREIGN_VALID_MS 3000

void
qdevice_state_note_foreign(
    struct qdevice_state *state, const char *text, struct moment now)
{
	state->foreign_noted_at = now;
	if (sscanf(text, "%" SCNu32 " %17[0-9a-f:]", &state->foreign_node,
		state->foreign_host) != 2)
		state->foreign_node = 0;
}

void
qdevice_state_why_foreign(
    const struct keeper *keeper, struct moment now, struct why *ret_why)
{
	const struct qdevice_state *state = &keeper->qdevice_state;

	why_set(ret_why, "%s", "");
	if (state->foreign_node != 0 &&
	    moment_between_ms(state->foreign_noted_at, now) < FOREIGN_VALID_MS)
		why_set(ret_why,
		    "the host %s answers ARP for %s, which is missing: the "
		    "quorum device takes %s for alive",
		    state->foreign_host,
		    connection_name_of(keeper, state->foreign_node),
		    connection_name_of(keeper, state->foreign_node));
}
