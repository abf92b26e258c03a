/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * heartbeats.h - finds out which nodes receive each other's messages,
 * independently of corosync. Pure.
 *
 * Every node numbers its messages. Each message contains the latest status of
 * its sender and of every other node. So a node learns that another one is
 * alive even if it receives nothing from that node itself: the number in the
 * forwarded status still grows. Lost messages are counted instead of timed,
 * because a busy host may read a message late that arrived in time.
 *
 * Nodes are bits: bit i is the i-th configured node, ascending by id.
 */
#ifndef LINKS_HEARTBEATS_H
#define LINKS_HEARTBEATS_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/moment.h"
#include "links/config.h"

/* A node without a new status for this long counts as absent. */
#define HEARTBEAT_ALIVE_MS 1000

/* A node's findings about the long packets that it sends (path_probes.h). */
struct heartbeat_sizes {
	/* Always set: without it, GaussHA 0.8.0 would not probe this node. */
	bool is_reported;
	/* The node's corosync retransmits without success. */
	bool is_stalled;
	/*
	 * The nodes with which this node cannot be in one corosync ring,
	 * because long packets to them are lost.
	 */
	uint32_t blocked;
	uint32_t suspected; /* nodes whose paths are still being measured */
	uint32_t narrow;    /* nodes to which some path loses long packets */
	/*
	 * The links that lose long packets; bit i is the node's i-th address.
	 */
	unsigned links;
	/*
	 * The size in bytes of the longest IP packet that passes all paths that
	 * lose long packets.
	 */
	unsigned limit;
};

/* The status that a node sends about itself. */
struct heartbeat {
	/*
	 * Identifies a run of the node's keeper, and grows with each restart;
	 * 0: no status has arrived yet.
	 */
	uint64_t epoch;
	/* Grows with every message that this run of the keeper sends. */
	uint64_t number;
	bool has_corosync;
	bool has_primary;
	bool has_lost_token; /* its corosync lost the token recently */
	/* For a while, a database on the node has been down or waiting for a
	 * rebuild, so it could not acknowledge a commit. */
	bool is_unfit;
	/* Always set: without it, GaussHA 0.8.0 would ignore is_unfit. */
	bool reports_fitness;
	/* The living nodes from which the sender receives nothing. */
	uint32_t deaf;
	/* The nodes from which the sender receives all messages. */
	uint32_t hears;
	/* The nodes that the sender keeps out of corosync's ring. */
	uint32_t outside;
	/*
	 * A set with at most one node: a former primary, without which a
	 * database cannot be promoted.
	 */
	uint32_t awaited;
	struct heartbeat_sizes sizes;
};

struct heartbeat_node {
	struct heartbeat heartbeat;
	struct moment at; /* when this status arrived */
	/*
	 * The first message number seen since the node's keeper started or last
	 * stalled, whether it arrived directly or was forwarded.
	 */
	uint64_t first;
	/*
	 * The last message number that arrived directly from the node; 0: none.
	 */
	uint64_t direct;
	/* How many messages in a row have arrived directly from the node. */
	unsigned run;
};

struct heartbeats {
	unsigned nnodes, self;
	struct heartbeat_node nodes[CONFIG_NODES_MAX];
};

/*
 * Resets the table of all nodes' statuses. `self` is this node's index, and
 * `epoch` identifies this run of the keeper.
 */
void heartbeats_begin(struct heartbeats *heartbeats, unsigned nnodes,
    unsigned self, uint64_t epoch, struct moment now);

/*
 * Stores the status of the node at this index. is_direct is true if the node
 * itself sent the status, and false if another node forwarded it.
 */
void heartbeats_record(struct heartbeats *heartbeats, unsigned index,
    const struct heartbeat *heartbeat, bool is_direct, struct moment now);

/* Returns true if heartbeats_record() would accept this status although it is
 * of an earlier run of the keeper than the last one: the node's clock may have
 * been set back, or the message was recorded and sent again. */
bool heartbeats_is_from_earlier_run(const struct heartbeats *heartbeats,
    unsigned index, const struct heartbeat *heartbeat, struct moment now);

/*
 * Updates this node's status: from which nodes it receives all messages
 * (`hears`), and from which it receives none (`deaf`). A link works after
 * `needed` messages in a row were received, and is broken after as many were
 * lost. `linked` is the set of nodes that corosync reaches; their links never
 * count as broken, because a firewall may drop only the keepers' messages.
 */
void heartbeats_judge(
    struct heartbeats *heartbeats, unsigned needed, uint32_t linked);

/*
 * Returns true if messages of a node were lost, if any node receives nothing
 * from another one, or if a node is kept out of the ring.
 */
bool heartbeats_are_disturbed(const struct heartbeats *heartbeats);

/* Returns the living nodes that run corosync, so that they can be in a ring. */
uint32_t heartbeats_alive(
    const struct heartbeats *heartbeats, struct moment now);

/* Returns the living nodes that have a primary but no corosync. Such a primary
 * is not part of the ring. */
uint32_t heartbeats_beside(
    const struct heartbeats *heartbeats, struct moment now);

#endif
