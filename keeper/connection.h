/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * connection.h - the keeper's connection to corosync: the process group, the
 * quorum and the votes. Reconnects whenever corosync returns.
 *
 * Events are reported in corosync's order. A message is either sent, or this
 * keeper leaves the group: while corosync is busy, messages wait in a queue of
 * fixed size, and the keeper leaves when that is full. So no member ever waits
 * for a message that was lost.
 */
#ifndef KEEPER_CONNECTION_H
#define KEEPER_CONNECTION_H

#include <stddef.h>
#include <stdint.h>

#include "cpg/partition.h"
#include "fencing/tolerance.h"

#define CONNECTION_GROUP "gaussha"

struct connection_listener {
	/* The group or its ring has changed. Without nodes: this keeper is not
	 * a member. */
	void (*group)(void *context, const struct partition_group *group);
	void (*verdict)(void *context, const struct partition_verdict *verdict,
	    const char *not_exclusive);
	void (*message)(
	    void *context, uint32_t sender, const void *bytes, size_t nbytes);
	/* Returns false if this keeper could not reply, because all members
	 * would wait for it. */
	bool (*may_join)(void *context);
	/* Returns true if the partition may act on the gateway device's vote
	 * for this ring. */
	bool (*may_act)(void *context, struct ring ring);
	/* Reports T_lease and the watchdog's timeout, which depend on
	 * corosync's settings. */
	void (*lease)(void *context, const struct lease_times *times,
	    unsigned cast_votes, struct ring ring);
};

/* Joins the group now, or as soon as corosync runs. */
void connection_start(
    const struct connection_listener *listener, void *context);
void connection_stop(void);

/* Returns the tolerance that corosync had last, or 0 if it has none. */
unsigned connection_tolerance_s(void);

/* Must be called when the result of may_act() has changed. Reports the new
 * verdict before it returns. */
void connection_update_verdict(void);

/* Sets the number of votes that corosync expects (votes.h). */
void connection_expect(unsigned nvotes);

/* Returns all members of the group, including excluded ones. */
const struct partition_group *connection_members(void);

/* Returns true if the node's corosync is in this ring, even without a keeper.
 */
bool connection_is_in_ring(uint32_t node);

/* Returns this node's id; 0 until corosync was reached for the first time. */
uint32_t connection_nodeid(void);

/* Returns the id of the node with this name in corosync.conf; 0: none. */
uint32_t connection_node_of(const char *name);

/* Gets the cluster's name in corosync.conf, "" if it has none. Returns false
 * while corosync is not connected. */
bool connection_cluster(char *ret_name, size_t size);

/* Gets the i-th node in corosync.conf. Returns false if there are fewer. */
bool connection_node_at(
    unsigned i, uint32_t *ret_node, char *ret_name, size_t size);

/* Returns the node's name in corosync.conf; "" if the node is not listed. */
const char *connection_name_of(uint32_t node);

/* Leaves the group, and joins again after for_ms. */
void connection_leave(const char *reason, int64_t for_ms);

/*
 * Excludes a member that sends messages of another version, or none, until it
 * leaves the group or is included again. This keeper counts as outside the
 * group if it is excluded itself. All members must call this for the same
 * message, so that they continue without the node at the same place in the
 * order of messages.
 */
void connection_exclude(uint32_t node, bool excluded);

/* Returns false if this keeper is not in the group. */
bool connection_send(const void *bytes, size_t nbytes);

/* Returns a hash of the nodes' ids and names, to detect changes; 0 while
 * corosync is not connected. */
uint32_t connection_nodelist_hash(void);

#endif
