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
#ifndef CPG_LINK_HEARTBEATS_H
#define CPG_LINK_HEARTBEATS_H

#include <stdbool.h>
#include <stdint.h>

#include "cpg/link/config.h"
#include "lib/moment.h"

/* A node without a new status for this long counts as absent. */
#define HEARTBEAT_ALIVE_MS 1000

/* A node's findings about the long packets that it sends (path_probes.h). */
struct heartbeat_sizes {
	bool is_reported; /* releases before 0.6.0 neither send nor echo probes
			   */
	bool is_stalled;  /* its corosync retransmits without success */
	uint32_t blocked; /* nodes with which it cannot share a ring */
	uint32_t suspected; /* nodes whose paths are still being measured */
	uint32_t narrow;    /* nodes to which some path loses long packets */
	unsigned links; /* the links of those paths; bit i: the i-th address */
	unsigned limit; /* the longest IP packet that passes all those paths */
};

/* The status that a node sends about itself. */
struct heartbeat {
	/* Identifies a run of the node's keeper, and grows with each; 0: no
	 * status yet. */
	uint64_t epoch;
	uint64_t number; /* grows with every message of that epoch */
	bool has_corosync;
	bool has_primary;
	bool has_lost_token; /* its corosync lost the token recently */
	/* For a while, a database on the node has been down or waiting for a
	 * rebuild, so it could not acknowledge a commit. */
	bool is_unfit;
	/* is_unfit is valid; releases before 0.4.7 do not send it. */
	bool reports_fitness;
	uint32_t deaf;    /* living nodes from which it receives nothing */
	uint32_t hears;   /* nodes from which it receives all messages */
	uint32_t outside; /* nodes that it keeps out of the ring */
	/* At most one node: a former primary, without which no database can be
	 * promoted.  Releases before 0.6.0 ignore it. */
	uint32_t awaited;
	struct heartbeat_sizes sizes;
};

struct heartbeat_node {
	struct heartbeat heartbeat;
	struct moment at; /* when this status arrived */
	uint64_t first;   /* first number seen of this epoch, from any node */
	uint64_t direct;  /* last one from the node itself; 0: none */
	unsigned run; /* messages received from the node itself without a gap */
};

struct heartbeats {
	unsigned nnodes, self;
	struct heartbeat_node nodes[CONFIG_NODES_MAX];
};

/* epoch identifies this run of the keeper. */
void heartbeats_begin(struct heartbeats *heartbeats, unsigned nnodes,
    unsigned self, uint64_t epoch, struct moment now);

/* Stores the status of the node at this index. is_direct: the node itself sent
 * it, no other node forwarded it. */
void heartbeats_record(struct heartbeats *heartbeats, unsigned index,
    const struct heartbeat *heartbeat, bool is_direct, struct moment now);

/* Returns true if heartbeats_record() would accept this status although it is
 * of an earlier run of the keeper than the last one: the node's clock may have
 * been set back, or the message was recorded and sent again. */
bool heartbeats_is_from_earlier_run(const struct heartbeats *heartbeats,
    unsigned index, const struct heartbeat *heartbeat, struct moment now);

/*
 * Updates the sets of nodes that this node hears and is deaf to. A link works
 * after needed messages in a row were received, and is broken after as many
 * were lost. It never counts as broken for a node in linked, the nodes that
 * corosync reaches, because a firewall may drop only the keepers' messages.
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
