/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * path_probes.h - finds network paths that pass short packets and silently lose
 * long ones. Only the functions that take a link_watch do I/O.
 *
 * Such a path stalls the ring and the replication, although Corosync's token
 * and knet's pings arrive. Corosync gives up after 2500 rotations of the token,
 * which is sooner than knet finds the new MTU. A smaller MTU that is set on an
 * interface or a route, or that a router reports, is not a fault.
 */
#ifndef LINKS_PATH_PROBES_H
#define LINKS_PATH_PROBES_H

#include "lib/sha256.h"
#include "links/heartbeats.h"

struct link_watch;

/*
 * A probe tests a path's MTU. It is a header with an HMAC, padded to the size
 * that is tested. Its echo is only a header. They share the port and the key of
 * link_message.h.
 */

#define PROBE_MESSAGE_BYTES (28 + SHA256_BYTES) /* without padding */

/* A probe or its echo. All sizes are lengths of IP packets, like an MTU. */
struct probe_message {
	bool is_echo;
	uint32_t sender; /* node id */
	/*
	 * The number that identifies the present run of the receiver's keeper
	 * (heartbeats.h), so that a packet that is replayed after a restart of
	 * that keeper has no effect.
	 */
	uint64_t epoch;
	/* The index of the link in both nodes' lists of addresses. */
	unsigned link;
	uint32_t round; /* an echo repeats the probe's round and size */
	unsigned size;
	unsigned mtu; /* the sender's MTU for this path; 0: unknown */
	/* The longest probe that the sender has received on this path. */
	unsigned longest;
};

/*
 * A path_mtu measures the longest packet that reaches one address of another
 * node.
 *
 * A healthy path gets single probes as long as the kernel's MTU for it. If one
 * is not echoed, rounds of several sizes search for the limit. A round counts
 * only when its last and shortest probe is echoed, so a dead, slow or busy node
 * is not mistaken for one that loses long packets.
 *
 * Sizes are those of IP packets. A tick is one call of path_mtu_tick().
 */

#define PATH_MTU_SHORT  128
#define PATH_MTU_MAX    16384 /* longer packets are not tested */
#define PATH_MTU_PROBES 6     /* in one round, at most */
/*
 * A path counts as losing long packets only after its long probes were lost in
 * this many rounds in a row. Each round has two long probes, so random loss is
 * not a plausible cause.
 */
#define PATH_MTU_ROUNDS 6

/* The measurement of one path. Must be zeroed before the first use. */
struct path_mtu {
	/* The path's MTU according to this node's kernel, and to the peer's. */
	unsigned mtu, peer_mtu;
	unsigned proven;   /* the longest probe that the peer ever received */
	unsigned received; /* the longest probe ever received from the peer */
	/* Packets longer than this are lost; 0: no loss was found. */
	unsigned limit;
	/*
	 * Calls of path_mtu_tick() since `limit` last changed, or since this
	 * path was blamed for a stall of corosync.
	 */
	unsigned limit_ticks;

	uint32_t round;
	/* The round's probes were sent, and the round has not ended. */
	bool is_open;
	bool is_answered; /* the round's shortest probe was echoed */
	/* The longest probe that was echoed in this round. */
	unsigned longest;
	/* Rounds in a row in which the probe of mtu bytes was lost. */
	unsigned failures;
	/*
	 * The range in which the path's MTU is searched: probes of `low` bytes
	 * pass, and probes of `high` bytes are lost.
	 */
	unsigned low, high;
};

enum path_result {
	PATH_NO_RESULT,
	/*
	 * The path passes packets as long as it did before or, if the MTU was
	 * lowered, as long as the new MTU.
	 */
	PATH_WORKS,
	PATH_SHRUNK,
};

/*
 * Ends the present round of probes if its echoes have arrived, and returns its
 * result.
 */
enum path_result path_mtu_tick(struct path_mtu *path);

/*
 * Begins a round of probes, or repeats one that has not ended. mtu is the
 * kernel's present MTU for the path, 0 without a route. Returns the number of
 * probes to send, and their sizes in ret_sizes.
 */
unsigned path_mtu_plan(
    struct path_mtu *path, unsigned mtu, unsigned ret_sizes[PATH_MTU_PROBES]);

/* Records a probe or an echo of the peer. */
void path_mtu_record(
    struct path_mtu *path, const struct probe_message *message);

/*
 * A struct narrow records whether this node can share a ring with another one,
 * from the packet sizes that reach it on all links. A path is narrow if it
 * passes short packets and silently loses long ones.
 *
 * The other node is blocked, which means that it cannot share a ring with this
 * node, if all paths that still answer have become narrow. It is also blocked
 * for a while if corosync stalls soon after any path became narrow: knet takes
 * minutes to adapt to that, but measures again when a link returns.
 */

/* The paths to one other node. Must be zeroed before the first use. */
struct narrow {
	struct path_mtu paths[CONFIG_ADDRESSES_MAX];
	/* For each path, the ticks since a round of probes last ended. */
	unsigned silent[CONFIG_ADDRESSES_MAX];
	/*
	 * Results in a row in which long probes passed, and in which they were
	 * lost.
	 */
	unsigned good, bad;
	bool has_shrunk;
	/*
	 * Ticks since a stall of corosync was blamed on these paths; 0: they
	 * are not blamed for any stall.
	 */
	unsigned stall_ticks;
};

/*
 * The functions below send and echo the MTU probes, and write the findings into
 * the status that this node sends to the others.
 */

/* The probing of all other nodes. Must be zeroed before the first use. */
struct probes {
	struct narrow nodes[CONFIG_NODES_MAX];
	unsigned ticks;
	/* The nodes for which no probe has proven that long packets arrive. */
	uint32_t unclear;
	bool has_limit; /* some path loses long packets */
	/* Corosync's count of retransmitted messages at the last query. */
	uint64_t retransmits;
	/* Queries in a row at which that count had grown. */
	unsigned nrising;
};

/*
 * Sends the probes that are due, and updates the findings in this node's
 * status. Must be called every LINK_WATCH_MS.
 */
void probes_tick(struct link_watch *watch, struct moment now);

/* Handles a probe or an echo. Returns false if the packet is neither. */
bool probes_handle(struct link_watch *watch, const struct ip *from,
    const void *bytes, size_t nbytes);

/*
 * Records corosync's count of retransmitted messages. Must be called after each
 * query of corosync.
 */
void probes_note_retransmits(struct probes *probes, uint64_t retransmits);

#endif
