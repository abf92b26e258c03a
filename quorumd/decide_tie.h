/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_tie.h - the conditions under which half of the nodes get the quorum
 * device's vote, one function for each.
 *
 * decide_vote.c combines them. Without any one of them, two halves may act, or
 * a healthy half stops. The simulator in tests/simulators/votesim shows how.
 */
#ifndef QUORUMD_DECIDE_TIE_H
#define QUORUMD_DECIDE_TIE_H

#include "quorumd/decide_vote.h"

uint32_t decide_tie_missing(const struct vote_facts *facts);

/* Returns true if the set has more than half of the configured nodes. No other
 * partition can have that. */
bool decide_tie_has_most(uint32_t set, unsigned nnodes);

/*
 * Returns true if all members of the view (the keepers' agreed membership) in
 * `newest` are known to have stored it. A member that stored the view without
 * receiving all confirmations cannot know whether the others rely on that view
 * or on the previous one.
 */
bool decide_tie_is_complete(const struct vote_facts *facts,
    const struct vote_report reports[], const struct vote_report *newest);

/*
 * Returns a value less than, equal to or greater than 0 if this partition has
 * less than, exactly or more than half of the members of the newest view (the
 * keepers' agreed membership).
 */
int decide_tie_share(
    const struct vote_facts *facts, const struct vote_report *newest);

/*
 * Returns true if this process has seen the keepers working in their last
 * agreed membership (view), and this node has not given up its claim to the
 * vote since (its continuity, decide_vote.h).
 */
bool decide_tie_saw_view(
    const struct vote_state *state, const struct vote_keeper_state *keeper);

/*
 * Returns true if the missing nodes have acknowledged this node's lease so
 * recently that the lease has not expired.
 */
bool decide_tie_is_leased(
    const struct vote_keeper_state *keeper, struct moment now);

/* Returns true if any member reaches the gateway. */
bool decide_tie_has_gateway(
    const struct vote_facts *facts, const struct vote_report reports[]);

/*
 * Returns true if the record entitles this partition to act on silence. One
 * member's word is enough, if it has the newest view.
 */
bool decide_tie_is_entitled(const struct vote_facts *facts,
    const struct vote_report reports[], const struct vote_report *newest);

/*
 * Returns true if the gateway may have split while the other half relies on it
 * as a single device. Not even the entitled half may act on silence then.
 */
bool decide_tie_suspects_gateway(const struct vote_facts *facts);

/* Returns true if a power switch has stopped all missing nodes. */
bool decide_tie_are_switched_off(const struct vote_keeper_state *keeper);

/*
 * Returns the missing nodes from which any member has a sign of life, and that
 * have not given up the vote.
 */
uint32_t decide_tie_living(
    const struct vote_facts *facts, const struct vote_report reports[]);

/*
 * Returns true if a missing node has given up the vote in this node's view. In
 * a later view it may already have acted alone, while this node was paused with
 * its clock.
 */
bool decide_tie_yield_counts(uint64_t yields, uint64_t view);

/*
 * Returns true if all nodes that are missing from the keepers' last agreed
 * membership (view) have announced that they give up the vote. They decided
 * that themselves, so no other evidence is needed.
 */
bool decide_tie_all_yielded(const struct vote_facts *facts,
    const struct vote_report reports[], const struct vote_report *newest);

/* Returns true if an administrator's confirmation that the missing nodes are
 * off still holds: the membership is the same, and none of them has shown a
 * sign of life. */
bool decide_tie_is_confirmation_current(
    const struct vote_state *state, const struct vote_facts *facts);

/*
 * Returns true if an administrator has confirmed that all nodes are off which
 * are missing from the keepers' last agreed membership (view), and this node's
 * keeper has worked in that view since its start. The quorum device may have
 * been started later: the confirmation replaces what it would have observed.
 */
bool decide_tie_are_off(
    const struct vote_facts *facts, const struct vote_report *newest);

/* Returns true if this process was paused for so long that its observations
 * have a gap. */
bool decide_tie_has_slept(
    const struct vote_state *state, const struct vote_facts *facts);

/* Returns true if no missing node can hold a lease any more. */
bool decide_tie_has_waited(struct moment act_at, struct moment now);

/* Returns true if power fencing has stopped all missing nodes, so that there is
 * no need to wait for their leases to expire. */
bool decide_tie_are_fenced(const struct vote_keeper_state *keeper);

/*
 * Returns true if this half of the nodes is already allowed to act. It then
 * keeps the vote until the other nodes return.
 */
bool decide_tie_is_latched(
    const struct vote_state *state, const struct vote_facts *facts);

/*
 * Returns true if the evidence that the missing nodes do not act was
 * interrupted while this partition waited for their leases to expire. The time
 * waited so far then no longer counts.
 */
bool decide_tie_is_broken(bool is_holding, bool has_evidence);

/*
 * Returns true if every node of this partition, not only this one, has had
 * evidence for long enough that the missing nodes do not act.
 */
bool decide_tie_all_are_due(
    const struct vote_facts *facts, const struct vote_report reports[]);

/*
 * Compares the ranks that decide which half of the nodes continues. Returns a
 * value less than, equal to or greater than 0 if a is lower than, equal to or
 * higher than b.
 */
int decide_tie_compare(const struct vote_rank *a, const struct vote_rank *b);

#endif
