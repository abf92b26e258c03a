/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_vote.h - decides whether the quorum device votes for this partition,
 * and whether the partition may act on the vote.
 *
 * A partition with more than half of the nodes, or of the last installed view,
 * always gets the vote. With exactly half of them it needs evidence that the
 * other half does not act:
 *
 *   1. Continuity: this node saw the last installed view active and has given
 *      up nothing since, and the missing nodes acknowledged its lease less than
 *      a lease ago.
 *   2. A member reaches the gateway, and this half may act on silence. The
 *      record entitles only one half to that
 *      (keeper/core/record/decide_entitled.h). Either half may while the
 *      gateway counts as a single device, and neither may if it has then
 *      paused (enum vote_gateway).
 *   3. All missing nodes are silent. Conditions 2 and 3 must hold without
 *      interruption until no missing node can hold a lease any more: a lease
 *      and a second after this half can last have acknowledged one.
 *   4. Instead of 2 and 3: the missing nodes have announced that they gave up.
 *      If both sides are alive, the lower one (struct vote_rank) gives up.
 *      Instead of the permission in 2: a power switch has stopped them. Because
 *      of 1, that was before they could act.
 *   5. A half that may act keeps the vote until it meets the other nodes.
 *   6. Instead of 1, 2 and 4, if the keepers of this half had the last
 *      installed view active: an administrator has confirmed for each missing
 *      member that it is off, and was off before it can have acted alone.
 *      Silence and the wait are still required.
 *
 * Without 1, a node that was isolated or frozen would act on a stale record.
 * Without 2, an isolated node would act beside the other, and so would two
 * nodes behind a gateway that has split. Without 3, two nodes that both reach a
 * single gateway would act. The evidence must last because the two
 * halves get theirs at different times.
 *
 * Corosync counts the vote as soon as it is cast, but the keepers form a view
 * with it only when may_act is set. Otherwise a lone keeper would store a view
 * of itself while the evidence can still break.
 *
 * Pure: the time is in the facts, and everything that must be remembered is in
 * the state.
 */
#ifndef QUORUMD_DECIDE_VOTE_H
#define QUORUMD_DECIDE_VOTE_H

#include <stddef.h>

#include "quorumd/vote.h"

/*
 * If this process is paused for longer than this, its observations of the
 * missing nodes no longer count.
 */
#define VOTE_SLEPT_MS 1000
/*
 * Half of the nodes wait this much longer than the missing nodes' leases can
 * last.
 */
#define VOTE_GUARD_MS 1000
/*
 * If a missing node is heard again while this half of the cluster waits to
 * continue alone, the vote remains cast for this long, but the half must not
 * act on it. That leaves the missing node time to give up the vote, or to join
 * the ring.
 */
#define VOTE_MEETING_MS 2000
/*
 * A half that may act on silence uses a power switch only this long after the
 * new ring. Its failover is then as quick as with a pair's limit.
 */
#define VOTE_HEAD_START_MS 2000

/*
 * What decide_vote() remembers between calls. Must be zeroed when the process
 * starts.
 */
struct vote_state {
	struct moment last; /* when decide_vote() last ran */
	/*
	 * The number of the last view (agreed membership) in which this process
	 * saw the keepers working.
	 */
	uint64_t seen_view;
	/*
	 * This node has given up its claim to the vote (its continuity) in the
	 * view with this number and in all older ones. There it cannot help
	 * half of the nodes to get the vote.
	 */
	uint64_t lost_view;
	/*
	 * The device votes for half of the nodes, which must still wait for the
	 * missing nodes' leases to expire.
	 */
	bool is_holding;
	uint32_t held; /* the partition that is_holding refers to */
	struct moment act_at;
	bool is_due;
	/* When a sign of life of a missing node interrupted the wait. */
	struct moment interrupted;
	/*
	 * A counter that is raised to invalidate an administrator's earlier
	 * confirmations that nodes are off.
	 */
	uint32_t turn;
	/* The half of the nodes that has been allowed to act; 0: none. */
	uint32_t latched;
	/*
	 * The number of the keepers' last view (agreed membership) when that
	 * half was allowed to act.
	 */
	uint64_t latched_view;
};

struct vote_verdict {
	bool cast;
	enum vote_reason reason;
	bool may_act;      /* the partition may act on this vote */
	bool has_evidence; /* the vote may renew the lease */
	/* Pacemaker may use a power switch on the missing nodes already. */
	bool may_switch_off;
	/* Do not send the vote to corosync yet, but call decide_vote()
	 * again. */
	bool wait;
	/*
	 * With this decision, the node has given up its continuity: it cannot
	 * help half of the nodes to get the vote until the keepers agree on a
	 * new membership.
	 */
	bool gave_up;
	/*
	 * The number of the view (the keepers' agreed membership) for which
	 * this node announces that it gives up the vote; 0: none.
	 */
	uint64_t yields;
	struct vote_report report; /* to be sent to the other nodes */
};

/*
 * Decides whether the device votes for this partition. Must be called at least
 * four times a second, and after every change of the facts.
 */
struct vote_verdict decide_vote(
    struct vote_state *state, const struct vote_facts *facts);

/* Returns the reason as a sentence, for example "the gateway does not
 * answer". */
const char *decide_vote_text(enum vote_reason reason);

#endif
