/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_outside.h - decides which nodes to keep out of corosync's ring.
 *
 * Corosync needs a working link between every two members. If one link is
 * broken, all nodes form the ring again and again, and no messages are
 * delivered. So the nodes that a majority can do without are kept out until all
 * their links work again.
 *
 * This turns a half-broken network into a clean partition. Safety does not
 * depend on it: any two nodes may be cut off from each other at any time.
 *
 * A former primary is awaited if it is absent and no member of the view could
 * be promoted without it, for example because it alone has all commits. An
 * excluded node that is absent stays excluded for ten minutes, because it will
 * boot into the same network.
 */
#ifndef LINKS_DECIDE_OUTSIDE_H
#define LINKS_DECIDE_OUTSIDE_H

#include <stdbool.h>
#include <stdint.h>

#include "links/config.h"
#include "links/link_watch.h"

/* Sets of nodes are bit masks, as in heartbeats.h. */
struct outside_facts {
	unsigned nnodes;
	unsigned votes[CONFIG_NODES_MAX];
	uint32_t alive;
	uint32_t primaries; /* nodes that run a primary */
	/*
	 * The absent former primaries without which a database cannot be
	 * promoted.
	 */
	uint32_t awaited;
	uint32_t unfit; /* nodes that could not acknowledge a commit */
	/* A node has recently lost Corosync's token. */
	bool has_lost_token;
	/* If no group has a majority, half of the votes are enough. */
	bool may_halve;
	uint32_t deaf[CONFIG_NODES_MAX];
	uint32_t hears[CONFIG_NODES_MAX];
	/* The nodes that have been kept out of corosync's ring so far. */
	uint32_t outside;
};

/*
 * Returns the set of nodes to keep out. Among the groups that have a majority
 * of the votes and working links between all members, the best one has a
 * primary, then a node of facts->awaited, then the most votes, then the fewest
 * unfit nodes, then the most nodes that are inside already.
 *
 * A node returns when the links between it and all others work, or when another
 * group becomes the best. No further node is excluded while the ring is stable:
 * a broken link does not disturb it if the two nodes are not neighbours in the
 * ring. The exception is an awaited node, for which another one makes room.
 */
uint32_t decide_outside(const struct outside_facts *facts);

/*
 * Gathers the input of decide_outside() from the other nodes' messages and this
 * node's keeper.
 */
void outside_facts_gather(const struct link_watch *watch, struct moment now,
    struct outside_facts *ret_facts);

#endif
