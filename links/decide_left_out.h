/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_left_out.h - decides which of two nodes must stop serving if their
 * corosync.conf files list different nodes of the same cluster.
 *
 * A node that was removed from the cluster while it was off still has the old
 * list when it boots. Together with other removed nodes it may have a majority
 * of that list, so it must learn that the cluster continued without it before
 * it acts.
 */
#ifndef LINKS_DECIDE_LEFT_OUT_H
#define LINKS_DECIDE_LEFT_OUT_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/moment.h"
#include "links/config.h"

/* Describes this node, and the other node from which a message was received. */
struct left_out_facts {
	/*
	 * The message is proven to be recent. A replayed message from before
	 * this node was added must not stop this node's database
	 * (link_message.h).
	 */
	bool is_fresh;
	bool has_it; /* this node's list contains the other node */
	bool has_us; /* the other node's list contains this node */
	uint32_t self, other;
	/*
	 * For how many seconds the cluster has had a primary without
	 * interruption, as seen by this node and by the other node; accurate to
	 * one second.
	 */
	unsigned served_s, other_served_s;
	/*
	 * The other node has itself stopped serving, so it cannot make this
	 * node stop.
	 */
	bool is_other_left_out;
	/*
	 * The other node's list contains the primary that this node saw last.
	 */
	bool has_our_primary;
	/* The other node's roster has no record of removing this node. */
	bool has_other_no_removal;
	/* The other node has removed this node, but not the other way round. */
	bool is_only_self_removed;
};

/*
 * When two nodes have different node lists, the one whose cluster has had a
 * primary for longer (served_s) continues. Returns the time that a node uses in
 * that comparison. removed_s is the time since it removed the other node, and
 * other_removed_s the time since the other node removed it; 0: no removal. The
 * time since a removal counts if it is longer than served_s, so the remover
 * wins against any primary that started later, whichever side boots first.
 * Mutual removals cancel each other.
 */
unsigned decide_left_out_claim(
    unsigned served_s, unsigned removed_s, unsigned other_removed_s);

/*
 * Returns the seconds since a node was removed, at least 1. If the clock has
 * been reset since, returns an age that exceeds the time for which any cluster
 * has had a primary.
 */
unsigned decide_left_out_age(int64_t removed_at_s, int64_t now_s);

/*
 * Two nodes have different node lists in corosync.conf. Returns true if this
 * node must stop serving. Normally that is the node that is missing from the
 * other's list. But a node whose cluster has had a primary for clearly longer
 * continues, because it was removed by mistake. At least one of the two nodes
 * stops, unless each list contains the other node: then a third node is being
 * added or removed, and both continue. If neither list contains the other node,
 * the other node cannot stop this one unless it has a primary or has removed
 * this node.
 */
bool decide_left_out(const struct left_out_facts *facts);

/*
 * Returns true if this node must stop its database at once instead of when its
 * lease expires: the other cluster has had a primary for longer, so every
 * commit that is still acknowledged here will be lost. Returns false while the
 * node list of one cluster is merely being changed, because then both sides
 * have had a primary for equally long.
 */
bool decide_left_out_at_once(const struct left_out_facts *facts);

/*
 * The service time says for how long the nodes in corosync.conf have had a
 * primary.
 *
 * decide_left_out() compares this time between two different lists of nodes.
 * All nodes with the same list must agree on it, even if their keepers were
 * started at different times.
 */

struct service_time {
	/*
	 * When a primary was first seen in the present period of service, and
	 * when one was last seen.
	 */
	struct moment since, last;
	uint32_t primary; /* the primary's node, as last seen; 0: several */
	unsigned nnodes;  /* the length of the present node list */
	uint32_t nodes[CONFIG_NODES_MAX];
};

/*
 * Updates the node list from corosync.conf. The time for which the cluster has
 * had a primary restarts at zero if at most half of the previous nodes remain:
 * these had no majority, so they form a new cluster.
 */
void link_service_set_nodes(
    struct service_time *time, const struct config *config, struct moment now);

/*
 * Records that a primary runs now on `node`. node is 0 if primaries run on
 * several nodes.
 */
void link_service_note_primary(
    struct service_time *time, uint32_t node, struct moment now);

/*
 * Adopts another node's count of the seconds for which the cluster has had a
 * primary, if that count is higher. The other node must have the same node
 * list.
 */
void link_service_learn(
    struct service_time *time, unsigned seconds, struct moment now);

/*
 * Returns for how many seconds the cluster has had a primary; 0 if it has none.
 */
unsigned link_service_seconds(
    const struct service_time *time, struct moment now);

/*
 * Returns for how long this node claims that its cluster has had a primary,
 * when it is compared with the other node; normally `seconds`. If the other
 * node has removed this one and has kept the primary that this node saw last,
 * this node knows of no commit that the other lacks. The result is then at most
 * the other node's time, so that this node stops and the primary continues.
 */
unsigned link_service_seconds_against(const struct service_time *time,
    const struct left_out_facts *facts, unsigned seconds);

#endif
