/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * link_watch.h - exchanges messages with the other nodes to find broken links,
 * and keeps nodes out of corosync's ring if a broken link requires it
 * (decide_outside.h). Blocks while corosync or nft does not answer, so it runs
 * in a process of its own, link_worker.h.
 */
#ifndef LINKS_LINK_WATCH_H
#define LINKS_LINK_WATCH_H

#include "lib/why.h"
#include "links/decide_left_out.h"
#include "links/link_message.h"
#include "links/link_privileged.h"
#include "links/path_probes.h"
#include "links/peer_socket.h"
#include "links/strangers.h"

/*
 * The UDP port of the keepers' direct messages. firewalld opens this port for
 * corosync, which does not use it with knet.
 */
#define LINK_WATCH_PORT 5404
#define LINK_WATCH_MS   200 /* between two messages */

/*
 * The facts that the keeper sends to the process that watches the links between
 * the nodes.
 */
struct link_order {
	bool has_primary; /* a database on this node is primary */
	bool is_unfit;    /* a database here is down or must be rebuilt */
	/* The id of a former primary, without which no database can be
	 * promoted; 0: none. */
	uint32_t awaited;
	/*
	 * The nodes that stay in corosync's ring must be a majority of the
	 * nodes in `electors`. If nelectors is 0, they need a majority of the
	 * votes in corosync.conf.
	 */
	unsigned nelectors;
	uint32_t electors[CONFIG_NODES_MAX];
	struct roster roster;
	int64_t clock_s; /* the wall clock */
	/*
	 * This node's lease request and replies. Every message repeats them
	 * until the keeper sends a new link_order.
	 */
	struct lease_direct_message lease;
};

/* The last lease request of another node, and its replies to this node. */
struct link_peer {
	/*
	 * The peer's node id, once the peer has reported that it receives this
	 * node's messages; otherwise 0.
	 */
	uint32_t mutual;
	uint32_t node; /* the peer's id; 0: it has sent nothing */
	struct lease_direct_message lease;
};

/* The state of the link watch. Must be zeroed before the first use. */
struct link_watch {
	/* Set by the caller. */
	struct link_order order;
	struct link_privileged privileged;
	struct link_report corosync;
	struct moment asked; /* last query of corosync */
	/*
	 * The value of the change counter corosync.turn that was handled last.
	 */
	unsigned turn;
	struct moment tried; /* the last attempt to open the socket */
	bool is_open;        /* the key was read and the socket is open */
	uint8_t key[SHA256_BYTES];
	struct peer_socket socket;
	struct heartbeats heartbeats;
	struct probes probes;
	struct moment begun;
	struct moment token_lost_at;
	/* The last time at which order.is_unfit was false. */
	struct moment fit_at;
	uint32_t outside;
	/*
	 * Since its start, this node has finished copying from the other nodes
	 * which nodes are kept out of corosync's ring.
	 */
	bool has_adopted;
	/*
	 * The last request to nft: the nodes whose packets are to be dropped,
	 * the value of corosync.turn, the time, and whether the request
	 * succeeded.
	 */
	uint32_t blocked;
	unsigned filter_turn;
	struct moment filtered;
	bool is_filtered;
	/* The last successful request to nft left rules that drop packets. */
	bool has_rules;
	struct service_time service;
	struct freshness freshness;
	struct strangers strangers;
	/* When each node's last direct message arrived. */
	struct moment heard[CONFIG_NODES_MAX];
	/*
	 * The node that reported this node's removal from the cluster; 0: this
	 * node was not removed.
	 */
	uint32_t left_out_by;
	/*
	 * The node that reported this node's removal has the id left_out_by,
	 * but this node's corosync.conf gives that id to another server.
	 */
	bool is_id_reused;
	/*
	 * The cluster that removed this node has had a primary for longer than
	 * this node's cluster.
	 */
	bool is_outserved;
	struct link_peer peers[CONFIG_NODES_MAX];
	/* A problem with the key, the socket, nft or a file. */
	struct why problem;
};

/*
 * Sends this node's heartbeat and probes, and updates which nodes are kept out
 * of the ring. Must be called every LINK_WATCH_MS.
 */
void link_watch_tick(struct link_watch *watch, struct moment now);

/* Reads the sockets. Must be called when one is readable. */
void link_watch_receive(struct link_watch *watch, struct moment now);

/* What the keeper learns of the links. */
struct link_update {
	struct why why; /* describes the problem; "" if there is none */
	/* The part of `why` that is about paths which lose long packets. */
	struct why narrow;
	/*
	 * Servers that have the cluster's key but are not its nodes
	 * (strangers_text()).
	 */
	struct why strangers;
	/* nft has failed to remove rules that keep nodes out. */
	bool has_stale_rules;
	/* The cluster has removed this node (decide_left_out.h). */
	bool is_left_out;
	/*
	 * The cluster that removed this node has had a primary for longer than
	 * this node's cluster.
	 */
	bool is_outserved;
	/* Bit i: the node at index i has a primary but no corosync
	 * (heartbeats_beside()). */
	uint32_t beside;
	struct link_peer peers[CONFIG_NODES_MAX];
};

/* Returns false while there is no state to report yet. */
bool link_watch_report(const struct link_watch *watch, struct moment now,
    struct link_update *ret_update);

/*
 * Stores the keeper's new facts. In a cluster with a tolerance (tolerance.h), a
 * new lease request or reply is sent to the other nodes at once.
 */
void link_watch_on_order(struct link_watch *watch,
    const struct link_order *order, struct moment now);

#endif
