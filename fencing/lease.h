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
#define LEASE_HASHES_MAX 8  /* the same as in addresses.h */
#define LEASE_SENT_MAX   64 /* beats with a known sending time */
/* For each node, an echo and a remembered wait. */
#define LEASE_ECHOES_MAX (2 * LEASE_NODES_MAX)

struct lease_votes {
	unsigned quorum;       /* votes needed; 0: unknown */
	unsigned device_votes; /* the quorum device's present votes */
	bool is_tentative;     /* this partition may not act on them yet */
	unsigned nvoters;
	struct {
		uint32_t node;
		unsigned votes;
	} voters[LEASE_NODES_MAX];
};

struct lease_echo {
	uint32_t node;
	/* The newest beat received from the node. number 0: not an echo, but a
	 * wait that the sender remembers. */
	uint64_t epoch, number;
	uint32_t left_ms; /* until the node's lease has certainly expired */
};

/* The message that each keeper sends. */
struct lease_beat {
	uint64_t epoch;    /* a random number for each start of the sender */
	uint64_t number;   /* to be acknowledged; 0: no lease requested */
	uint32_t lease_ms; /* the sender's T_wait, less a second */
	/* The sender was started recently and does not know which beats it has
	 * acknowledged before. For this long, any node may have a lease. */
	uint32_t blind_ms;
	bool is_urgent;   /* the sender needs a reply at once */
	unsigned nhashes; /* the sender's client addresses */
	uint32_t hashes[LEASE_HASHES_MAX];
	unsigned nechoes;
	struct lease_echo echoes[LEASE_ECHOES_MAX];
};

struct lease_peer {
	uint32_t node;          /* 0: unused entry */
	uint64_t echoed;        /* our newest beat that it acknowledged */
	uint64_t direct;        /* like echoed, but by a direct message */
	uint64_t epoch, number; /* its newest beat */
	uint32_t lease_ms;      /* from its newest beat */
	bool is_due;            /* that beat was not acknowledged yet */
	bool has_reported;      /* it has reported its waits in this group */
	unsigned nhashes;
	uint32_t hashes[LEASE_HASHES_MAX];
	struct moment over; /* its lease has certainly expired from then on */
	/* The value of over at its last direct request. */
	struct moment direct_over;
};

/*
 * The limits that the nodes of a pair have agreed on (lease_pair.h); 0 means no
 * limit.
 */
struct lease_pair {
	/* The quorum device and the other keeper support limits. */
	bool has_device, has_peer;
	int64_t offered_ms;    /* this node's limit, as it announces it */
	int64_t limit_ms;      /* this node's limit that is in force */
	int64_t peer_ms;       /* the other node's limit */
	struct moment covered; /* this node's limit counts from here */
	/* When the other node's limit has passed, judging by its beats. */
	struct moment over;
};

/* The lease state that a keeper passes to the next keeper on its node. */
struct lease_handover {
	int64_t wait_ms;    /* the longest promised T_wait that may still run */
	struct moment ends; /* lease_ends() at its exit; 0: unknown */
	int64_t late_ms;    /* the age of the last renewal at its exit */
};

struct lease {
	uint32_t self;
	uint64_t epoch;
	struct lease_times times; /* zeros: not connected to corosync yet */
	struct moment started;
	struct lease_handover inherited;
	/* The longest T_wait that this node has promised, and its end. */
	int64_t promised_ms;
	struct moment promised_until;
	struct lease_votes votes; /* present votes */
	bool is_wanted;
	struct moment wanted_at;
	uint64_t number;   /* of the last beat */
	uint64_t former;   /* beats up to this number no longer count */
	uint64_t returned; /* last beat of a returned lease */
	bool is_returning; /* the next beat reports the return */
	struct moment sent[LEASE_SENT_MAX];
	struct moment
	    until[LEASE_SENT_MAX]; /* the end that each beat asks for */
	uint32_t asked_ms;         /* lease_ms in the last beat */
	uint64_t granted;          /* the beat from which end was taken */
	struct moment end;         /* end of the lease; 0: there is none */
	struct moment renewed; /* sending time of the last acknowledged beat */
	unsigned nhashes;
	uint32_t hashes[LEASE_HASHES_MAX];
	bool must_report; /* the group has changed: report all waits */
	struct lease_peer peers[LEASE_NODES_MAX];
	struct lease_pair pair;
};

void lease_init(struct lease *lease, uint64_t epoch, struct moment now);

struct lease_handover lease_hand_over(
    const struct lease *lease, bool is_exit, struct moment now);

/* Must follow lease_init() if a keeper has run since the node's boot. */
void lease_inherit(struct lease *lease, const struct lease_handover *handover);

/* Sets the times for later beats, when corosync's timeouts change. */
void lease_set_times(struct lease *lease, const struct lease_times *times);

/* The quorum device's votes must be for the group's ring. */
void lease_on_votes(struct lease *lease, const struct lease_votes *votes);

void lease_on_group(struct lease *lease, uint32_t self, const uint32_t nodes[],
    unsigned nnodes);

/* Sets the hashes of this node's addresses. Changes are sent at once. */
void lease_set_hashes(
    struct lease *lease, const uint32_t *hashes, unsigned nhashes);

/* True if the node has last reported an address with this hash. */
bool lease_has_hash(const struct lease *lease, uint32_t node, uint32_t hash);

void lease_want(struct lease *lease, bool is_wanted, struct moment now);

/* Returns the beat to be sent now, or false if there is none. Must be called
 * every LEASE_BEAT_MS, and when lease_hurries(). */
bool lease_next(
    struct lease *lease, struct moment now, struct lease_beat *ret_beat);

/* Returns true if another node is waiting for a message from this node. */
bool lease_hurries(const struct lease *lease);

/* Handles a beat that Corosync has delivered, which may be this node's own. */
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

/* True if all members of the group have reported their waits. */
bool lease_all_reported(
    const struct lease *lease, const uint32_t nodes[], unsigned nnodes);

/*
 * A lease can be returned early, so that no node waits for its expiry.
 *
 * A holder that runs nothing any more discards its lease and all its beats, and
 * tells the group. Corosync delivers that message after those beats and before
 * any later one, so a receiver may drop every wait that it has learned through
 * corosync. It keeps a wait from a direct request (see below), because that
 * request may be newer than the message.
 *
 * The message is the holder's own wait with no time left. Releases before 0.5.0
 * ignore it, and wait for the expiry.
 */

/*
 * Returns the lease early. The caller must have stopped everything that the
 * lease protected. Does nothing while the lease is wanted, or if it was
 * returned already.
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

/* The direct message to each node. number 0: no request. */
struct lease_direct_message {
	struct lease_question question;
	unsigned nreplies;
	struct lease_reply replies[LEASE_NODES_MAX];
};

bool lease_direct_equal(
    const struct lease_direct_message *a, const struct lease_direct_message *b);

/*
 * Fills in a direct request for the lease. Returns false if none is due, as
 * long as Corosync delivers beats.
 */
bool lease_direct_ask(const struct lease *lease, uint64_t group,
    struct moment now, struct lease_question *ret_question);

/* Returns true if the request must be acknowledged. The wait for that lease is
 * then set. */
bool lease_direct_on_request(struct lease *lease, uint64_t group,
    uint32_t asker, const struct lease_question *question, struct moment now);

/* Counts a direct reply by which a node acknowledges a beat of this node. */
void lease_direct_count(struct lease *lease, uint32_t sender,
    const struct lease_reply *reply, struct moment now);

#endif
