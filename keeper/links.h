/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * links.h - the keeper's side of the process that watches the links between the
 * nodes (cpg/link/link_worker.h).
 *
 * That process reports broken links, and whether the cluster continues without
 * this node. It also sends lease requests directly to the other nodes while
 * corosync forms a ring.
 */
#ifndef KEEPER_LINKS_H
#define KEEPER_LINKS_H

#include <stdbool.h>

#include "fencing/lease.h"

struct links_callbacks {
	/* The cluster has removed this node, or includes it again. */
	void (*changed)(void);
	/* That node has sent a message about leases directly to this one. */
	void (*received)(
	    uint32_t node, const struct lease_direct_message *heartbeat);
};

void links_start(
    const char *directory, const struct links_callbacks *callbacks);
void links_stop(void);

/* Sends this message about leases directly to each other node, repeatedly,
 * until the next call. */
void links_send_lease(const struct lease_direct_message *heartbeat);

/* Passes changes of this node's state to the process, and starts a new process
 * if it has ended. */
void links_tick(void);

/* Returns a sentence about broken links, or "" if there are none. */
const char *links_trouble(void);
/* Returns only the part about paths that lose long packets, or "". */
const char *links_narrow(void);

/* Returns true if the node reports that it runs a primary without corosync. */
bool links_serves_beside(uint32_t node);

bool links_are_left_out(void);
/* Returns true if this node was left out, and must also stop its databases at
 * once (decide_left_out.h). */
bool links_are_outserved(void);

/* True if direct messages have ever passed to and from that node. */
bool links_have_reached(uint32_t node);

#endif
