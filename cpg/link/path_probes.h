/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * path_probes.h - finds network paths that pass short packets and silently lose
 * long ones. Only the functions that take a link_watch do I/O.
 *
 * Such a path stalls the ring and the replication, although Corosync's token
 * and knet's pings arrive. Corosync gives up after 2500 rotations of the token,
 * which is sooner than knet finds the new MTU. A limit that an interface or a
 * route has, or that a router reports, is no fault.
 */
#ifndef CPG_LINK_PATH_PROBES_H
#define CPG_LINK_PATH_PROBES_H

#include "cpg/link/heartbeats.h"
#include "lib/sha256.h"

struct link_watch;

/*
 * A probe tests a path's MTU. It is a header with an HMAC, padded to the size
 * that is tested. Its echo is only a header. They share the port and the key of
 * link_message.h.
 */

#define PROBE_MESSAGE_BYTES (28 + SHA256_BYTES) /* without padding */

/* Sizes are those of IP packets, like an MTU. */
struct probe_message {
	bool is_echo;
	uint32_t sender; /* node id */
	/* The receiver's epoch (heartbeats.h), so that a packet that was
	 * recorded in an earlier one has no effect. */
	uint64_t epoch;
	unsigned link;  /* index of the two nodes' addresses */
	uint32_t round; /* an echo repeats the probe's round and size */
	unsigned size;
	unsigned mtu;     /* the sender's MTU for this path; 0: unknown */
	unsigned longest; /* the longest probe that it received on this path */
};

/* Returns false if a value does not fit, or if OpenSSL fails. */
bool probe_message_put(const struct probe_message *message,
    const uint8_t key[SHA256_BYTES], uint8_t ret_bytes[PROBE_MESSAGE_BYTES]);

/* Returns false unless the bytes begin with a header with a valid HMAC. */
bool probe_message_get(const void *bytes, size_t nbytes,
    const uint8_t key[SHA256_BYTES], struct probe_message *ret_message);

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
/* Long probes must be lost in this many rounds in a row. Each has two of them,
 * so random loss is no plausible cause. */
#define PATH_MTU_ROUNDS 6

/* Must be zeroed before the first use. */
struct path_mtu {
	unsigned mtu, peer_mtu; /* according to the two kernels */
	unsigned proven;   /* the longest probe that the peer ever received */
	unsigned received; /* the longest probe ever received from the peer */
	unsigned limit;    /* longer packets are lost; 0: none are */
	unsigned limit_ticks; /* ticks since limit changed or caused a stall */

	uint32_t round;
	bool is_open;       /* the round was sent, and has not ended */
	bool is_answered;   /* its short probe was echoed */
	unsigned longest;   /* the longest size that was echoed in this round */
	unsigned failures;  /* rounds in a row that lost the size mtu */
	unsigned low, high; /* the search: low passes, high is lost */
};

enum path_result {
	PATH_NO_RESULT,
	PATH_WORKS, /* the path is as wide as before, or as its smaller MTU */
	PATH_SHRUNK,
};

/* Ends the round if its echoes have arrived, and returns its result. */
enum path_result path_mtu_tick(struct path_mtu *path);

/* Begins a round, or repeats one that has not ended. mtu is the kernel's
 * present value, 0 without a route. Returns the number of probes to send. */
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
 * The other node is blocked if all paths that still answer have shrunk. It is
 * also blocked for a while if corosync stalls soon after any path became
 * narrow: knet takes minutes to adapt to that, but measures again when a link
 * returns.
 */

/* Must be zeroed before the first use. */
struct narrow {
	struct path_mtu paths[CONFIG_ADDRESSES_MAX];
	unsigned silent[CONFIG_ADDRESSES_MAX]; /* ticks without a result */
	unsigned good, bad; /* consecutive good and bad results */
	bool has_shrunk;
	unsigned stall_ticks; /* since a stall was blamed on these paths */
};

/*
 * The link watch sends and echoes the probes, and writes the findings into this
 * node's status.
 */

/* Must be zeroed before the first use. */
struct probes {
	struct narrow nodes[CONFIG_NODES_MAX];
	unsigned ticks;
	/* Nodes that long packets are not known to reach. */
	uint32_t unclear;
	bool has_limit;       /* some path is narrow */
	uint64_t retransmits; /* corosync's counter at the last query */
	unsigned nrising;     /* queries in a row at which it had grown */
};

/* Must be called every LINK_WATCH_MS. */
void probes_tick(struct link_watch *watch, struct moment now);

/* Handles a probe or an echo. Returns false if the packet is neither. */
bool probes_handle(struct link_watch *watch, const struct address *from,
    const void *bytes, size_t nbytes);

/* Must be called after each query of corosync. */
void probes_note_retransmits(struct probes *probes, uint64_t retransmits);

#endif
