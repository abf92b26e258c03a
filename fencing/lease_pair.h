/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * lease_pair.h - lets the survivor of a pair act before the other node's lease
 * has expired.
 *
 * A pair's lease is long, because a lone node cannot renew it before it has a
 * new ring. So each node also promises a limit: it stops its primary and gives
 * up its continuity that long after it was last covered. It is covered by
 *
 * - a beat that the other keeper has acknowledged, or that has returned in a
 *   ring that may act;
 * - its quorum device's evidence that the other node was not quiet, unless the
 *   limit has passed already.
 *
 * A node is quiet while it reaches the gateway and hears nothing of the other.
 * After it has been quiet for the other's limit, that node has stopped.
 *
 * A beat announces the sender's limit and repeats the receiver's, in an entry
 * for node 0, which earlier releases ignore. A shorter limit binds at once, a
 * longer one when the other node has repeated it.
 *
 * Pure.
 */
#ifndef FENCING_LEASE_PAIR_H
#define FENCING_LEASE_PAIR_H

#include "lib/moment.h"

struct lease;
struct lease_beat;
struct lease_peer;

/* From this node's quorum device: qdevice/facts.h. */
struct lease_evidence {
	struct moment at;      /* 0: the device gathers none */
	struct moment quiet;   /* this node was quiet from then until at */
	struct moment covered; /* the other node was not quiet then */
};

/* Extends this node's limit, and ends the wait for a node that has passed its
 * own. */
void lease_pair_on_evidence(struct lease *lease,
    const struct lease_evidence *evidence, struct moment now);

/* Returns true if the other node has passed its limit. */
bool lease_pair_is_over(
    const struct lease *lease, const struct lease_evidence *evidence);

/* Lifts the limit of a node that may act alone, until it meets the other. */
void lease_pair_release(struct lease *lease);

/* Returns true if a node that was covered then need not stop yet. */
bool lease_pair_is_within(
    int64_t limit_ms, struct moment covered, struct moment now);

/* Advances *covered by the evidence, if that comes in time. */
void lease_pair_extend(int64_t limit_ms, const struct lease_evidence *evidence,
    struct moment now, struct moment *covered);

/* The rest is for lease.c. */

/* Must be called when the times have changed. */
void lease_pair_offer(struct lease *lease);

void lease_pair_cover(struct lease *lease, struct moment sent);

/* Returns end, or margin_ms before the limit if that is earlier. */
struct moment lease_pair_limit(
    const struct lease *lease, struct moment end, int64_t margin_ms);

/* Notes that the peer may be covered now. */
void lease_pair_promise(
    struct lease *lease, const struct lease_peer *peer, struct moment now);

void lease_pair_put(const struct lease *lease, struct lease_beat *beat);
void lease_pair_on_beat(struct lease *lease, struct lease_peer *peer,
    const struct lease_beat *beat, struct moment now);

#endif
