/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * lease.h - the lease: a permission to run a primary, which expires by itself.
 *
 * The holder regularly sends a numbered request, called a beat, to the group
 * and remembers when it *sent* it. The members acknowledge it by an echo of the
 * number. When nodes with a majority of all votes, including this one, have
 * acknowledged a beat, the lease lasts from its sending for the time T_lease,
 * whatever is delivered later.
 *
 * A node that has acknowledged a beat waits T_wait, a little longer, before it
 * assumes that the holder has no lease. Echoes sent by other members count as
 * well, and also echoes that they remember from earlier groups, because any two
 * majorities have a member in common. Only an echo of a beat that this node has
 * received itself does not extend the wait, because the lease lasts from the
 * sending. Otherwise an echo that corosync has delayed while it formed a ring
 * would seem to be recent.
 *
 * Pure: beats in, beats out, `now` is an argument. Clocks of different nodes
 * are never compared.
 */
#ifndef FENCING_LEASE_H
#define FENCING_LEASE_H

#include <stdbool.h>
#include <stdint.h>

#include "fencing/tolerance.h"
#include "lib/moment.h"

#define LEASE_NODES_MAX  16 /* the same as in partition.h */
#define LEASE_BEAT_MS    200
#define LEASE_HASHES_MAX 8 /* the same as in addresses.h */
/* The sending times of this many recent lease requests (beats) are kept. */
#define LEASE_SENT_MAX 64
/*
 * A lease message (struct lease_beat) has up to two entries for each node: an
 * acknowledgement, and the time for which that node may still have a lease.
 */
#define LEASE_ECHOES_MAX (2 * LEASE_NODES_MAX)

struct lease_votes {
	unsigned quorum;       /* votes needed for quorum; 0: unknown */
	unsigned device_votes; /* the quorum device's present votes */
	/*
	 * The quorum device casts its votes, but has not yet allowed this
	 * partition to act on them.
	 */
	bool is_tentative;
	unsigned nvoters;
	struct {
		uint32_t node;
		unsigned votes;
	} voters[LEASE_NODES_MAX];
};

struct lease_echo {
	uint32_t node;
	/*
	 * Identifies the node's newest lease request, which this entry
	 * acknowledges. If `number` is 0, the entry acknowledges nothing and
	 * only reports left_ms.
	 */
	uint64_t epoch, number;
	/* Time until the node's lease has certainly expired. */
	uint32_t left_ms;
};

/*
 * The message that each keeper sends to the group, to request its own lease and
 * to acknowledge the requests of others.
 */
struct lease_beat {
	uint64_t epoch; /* a random number for each start of the sender */
	/* The receivers acknowledge this number; 0: no lease is requested. */
	uint64_t number;
	/*
	 * The receivers must wait this long plus one second (T_wait) before
	 * they assume that the sender has no lease.
	 */
	uint32_t lease_ms;
	/*
	 * The sender was started recently and does not know which lease
	 * requests it has acknowledged before. For this long, any node may have
	 * a lease.
	 */
	uint32_t blind_ms;
	bool is_urgent; /* the sender needs a reply at once */
	/* The hashes of the sender's client addresses. */
	unsigned nhashes;
	uint32_t hashes[LEASE_HASHES_MAX];
	unsigned nechoes;
	struct lease_echo echoes[LEASE_ECHOES_MAX];
};

struct lease_peer {
	uint32_t node; /* 0: unused entry */
	/*
	 * The number of this node's newest lease request that the peer has
	 * acknowledged.
	 */
	uint64_t echoed;
	/*
	 * Like `echoed`, but acknowledged by a direct message, which bypasses
	 * corosync.
	 */
	uint64_t direct;
	/* Identify the peer's newest lease request. */
	uint64_t epoch, number;
	/* The duration of the lease that the peer has last requested. */
	uint32_t lease_ms;
	/* This node has yet to acknowledge the peer's newest lease request. */
	bool is_due;
	/*
	 * Since the group last changed, the peer has reported which nodes may
	 * still have a lease.
	 */
	bool has_reported;
	unsigned nhashes;
	uint32_t hashes[LEASE_HASHES_MAX];
	/* From this time on, the peer's lease has certainly expired. */
	struct moment over;
	/*
	 * Like `over`, but as it was when the peer last requested its lease by
	 * a direct message, which bypasses corosync.
	 */
	struct moment direct_over;
};

/*
 * In a pair, each node promises to stop its primary within a time limit after
 * it has lost contact with the other (lease_pair.h). A limit of 0 means no such
 * promise.
 */
struct lease_pair {
	/*
	 * has_device: this node's quorum device supports these time limits.
	 * has_peer: the other node's keeper does.
	 */
	bool has_device, has_peer;
	int64_t offered_ms; /* this node's limit, as it announces it */
	int64_t limit_ms;   /* this node's limit that is in force */
	int64_t peer_ms;    /* the other node's limit */
	/* This node's limit is measured from this time. */
	struct moment covered;
	/*
	 * The earliest time at which the other node's limit can have passed,
	 * calculated from its lease messages.
	 */
	struct moment over;
};

/*
 * The lease state that a keeper leaves for its successor when it is restarted.
 */
struct lease_handover {
	/*
	 * The longest time for which the old keeper has promised to wait for
	 * another node's lease to expire, if that wait may not be over yet.
	 */
	int64_t wait_ms;
	/* lease_ends() when the old keeper exited; 0: unknown. */
	struct moment ends;
	/* The age of the lease's last renewal when the old keeper exited. */
	int64_t late_ms;
};

struct lease {
	uint32_t self;
	uint64_t epoch;
	struct lease_times times; /* zeros: not connected to corosync yet */
	struct moment started;
	struct lease_handover inherited;
	/*
	 * The longest time for which this node has promised to wait for another
	 * node's lease, and when that wait ends.
	 */
	int64_t promised_ms;
	struct moment promised_until;
	struct lease_votes votes; /* present votes */
	bool is_wanted;
	struct moment wanted_at;
	uint64_t number; /* number of the last lease request sent */
	/* Lease requests up to this number can no longer renew the lease. */
	uint64_t former;
	/*
	 * The number of the last request for a lease that lease_return() has
	 * given up.
	 */
	uint64_t returned;
	/*
	 * The next lease message must announce that this node has given up its
	 * lease.
	 */
	bool is_returning;
	struct moment sent[LEASE_SENT_MAX];
	/*
	 * For each recent lease request, when the lease ends if a majority
	 * acknowledges that request.
	 */
	struct moment until[LEASE_SENT_MAX];
	/* The duration of the lease that this node has last requested. */
	uint32_t asked_ms;
	/* The number of the request that has last renewed the lease. */
	uint64_t granted;
	struct moment end; /* end of the lease; 0: there is none */
	/* When the request that has last renewed the lease was sent. */
	struct moment renewed;
	unsigned nhashes;
	uint32_t hashes[LEASE_HASHES_MAX];
	/*
	 * The next lease message is due at once, and must report which nodes
	 * may still have a lease.
	 */
	bool must_report;
	struct lease_peer peers[LEASE_NODES_MAX];
	struct lease_pair pair;
};

void lease_init(struct lease *lease, uint64_t epoch, struct moment now);

struct lease_handover lease_hand_over(
    const struct lease *lease, bool is_exit, struct moment now);

/*
 * Adopts the lease state of this node's previous keeper. Must follow
 * lease_init() if a keeper has run since the node's boot.
 */
void lease_inherit(struct lease *lease, const struct lease_handover *handover);

/*
 * Sets the durations that later lease requests use. Called when corosync's
 * timeouts change.
 */
void lease_set_times(struct lease *lease, const struct lease_times *times);

/*
 * Updates the votes. The quorum device's votes in them must have been cast for
 * the ring in which the keepers' group is now.
 */
void lease_on_votes(struct lease *lease, const struct lease_votes *votes);

void lease_on_group(struct lease *lease, uint32_t self, const uint32_t nodes[],
    unsigned nnodes);

/* Sets the hashes of this node's addresses. Changes are sent at once. */
void lease_set_hashes(
    struct lease *lease, const uint32_t *hashes, unsigned nhashes);

/*
 * Returns true if the node's last lease message listed a client address with
 * this hash.
 */
bool lease_has_hash(const struct lease *lease, uint32_t node, uint32_t hash);

void lease_want(struct lease *lease, bool is_wanted, struct moment now);

/*
 * Fills in the lease message (beat) to be sent now, or returns false if none is
 * due. Must be called every LEASE_BEAT_MS, and when lease_hurries() returns
 * true.
 */
bool lease_next(
    struct lease *lease, struct moment now, struct lease_beat *ret_beat);

/* Returns true if another node is waiting for a message from this node. */
bool lease_hurries(const struct lease *lease);

/*
 * Handles a lease message (beat) that Corosync has delivered, which may be this
 * node's own.
 */
void lease_on_beat(struct lease *lease, uint32_t sender,
    const struct lease_beat *beat, struct moment now);

/* True if the lease is held and does not end within the safety margin. */
bool lease_is_held(const struct lease *lease, struct moment now);

/*
 * Returns the time at which everything that needs the lease must be stopped,
 * unless the lease is renewed before.
 */
struct moment lease_ends(const struct lease *lease);

/*
 * Returns the time by which the watchdog must have reset the node; 0: the node
 * never had a lease.
 */
struct moment lease_expires(const struct lease *lease);

/*
 * Returns the time from which the given node certainly has no lease; it may be
 * in the past.
 */
struct moment lease_over(const struct lease *lease, uint32_t node);

/*
 * Returns true if each of these nodes has reported, since the group last
 * changed, which nodes may still have a lease.
 */
bool lease_all_reported(
    const struct lease *lease, const uint32_t nodes[], unsigned nnodes);

/*
 * A lease can be returned early, so that no node waits for its expiry.
 *
 * A holder that runs nothing any more discards its lease and all its beats, and
 * tells the group. Corosync delivers that message after those beats and before
 * any later one, so a receiver may stop waiting for a lease that was requested
 * through corosync. The receiver still waits for a lease that was requested by
 * a direct message (see below), because that request may be newer.
 *
 * The message is a lease_echo for the holder itself, with left_ms 0.
 */

/*
 * Gives up the lease before it expires. The caller must have stopped everything
 * that the lease protected. Does nothing while the lease is wanted, or if it
 * was given up already.
 */
void lease_return(struct lease *lease);

/*
 * Direct messages renew the lease while corosync forms a ring.
 *
 * Corosync delivers no beats during that time. If several nodes fail one after
 * the other, this can take longer than a lease lasts. So a holder that gets no
 * echoes for a while sends its request directly to each node. A direct echo
 * means the same as one through corosync, but other members do not receive it.
 * Therefore:
 *
 * - Only nodes of the same group reply, so a node that is excluded from the
 *   next group loses its lease.
 * - A node that replied also reports its wait to the group, and all members
 *   exchange their waits when the next group starts.
 * - The quorum device's vote does not count, because it may have been cast
 *   for other nodes.
 * - An existing lease can be renewed, but not a new one started.
 */

struct lease_question {
	uint64_t group; /* identifies the ring */
	uint64_t epoch, number;
	uint32_t lease_ms;
};

struct lease_reply {
	uint32_t node; /* the node that sent the request */
	uint64_t epoch, number;
};

/*
 * What a keeper sends directly to each other node: its own lease request, and
 * its replies to theirs. If question.number is 0, there is no request.
 */
struct lease_direct_message {
	struct lease_question question;
	unsigned nreplies;
	struct lease_reply replies[LEASE_NODES_MAX];
};

bool lease_direct_equal(
    const struct lease_direct_message *a, const struct lease_direct_message *b);

/*
 * Fills in a lease request to be sent directly to the other nodes. Returns
 * false unless this node holds a lease whose renewal through Corosync is
 * overdue.
 */
bool lease_direct_ask(const struct lease *lease, uint64_t group,
    struct moment now, struct lease_question *ret_question);

/*
 * Handles a lease request that asker has sent directly. Returns true if the
 * caller must acknowledge it; the function has then recorded how long this node
 * must wait for the expiry of asker's lease.
 */
bool lease_direct_on_request(struct lease *lease, uint64_t group,
    uint32_t asker, const struct lease_question *question, struct moment now);

/*
 * Counts a reply by which a node acknowledges this node's lease request
 * directly, bypassing corosync.
 */
void lease_direct_count(struct lease *lease, uint32_t sender,
    const struct lease_reply *reply, struct moment now);

#endif
