/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * roster.h - which cluster a node belongs to, and which servers are its nodes.
 *
 * Corosync's node ids are reused, so they do not identify a server. An
 * installation does: it is a random number that lasts as long as the node's
 * records. An installation that was retired never counts again. Pure.
 *
 * The cluster has a random number too, because its key and addresses may
 * change. One roster applies to all records of a keeper, so the records keep
 * the format of older GaussHA versions. Only the keepers maintain it, so it
 * also covers changes that are made with pcs.
 */
#ifndef CPG_ROSTER_H
#define CPG_ROSTER_H

#include <stdbool.h>
#include <stdint.h>

#include "cpg/partition.h"

#define ROSTER_RETIRED_MAX 32

/* A node of corosync.conf. */
struct roster_seat {
	uint32_t node;
	/* The random number that identifies the node's records; 0: unknown. */
	uint32_t installation;
	/*
	 * The node was added to the running cluster, and its keeper has not yet
	 * been in a view (an agreed membership of the keepers).
	 */
	bool is_awaited;
};

struct roster_retired {
	/*
	 * The node id, and the random number that identified the node's
	 * records, as they were in its roster_seat.
	 */
	uint32_t node, installation;
	/* When the node was removed or replaced, by the wall clock. */
	int64_t when_s;
	/*
	 * True if the node was removed from the cluster; false if a server with
	 * other records took over its node id.
	 */
	bool was_removed;
};

struct roster {
	/*
	 * A random number that identifies the cluster. It is 0 until the
	 * keepers of all nodes, each with a roster, have been in one view (an
	 * agreed membership).
	 */
	uint32_t cluster;
	/*
	 * The id of the node that stores this roster, and the random number
	 * that identifies that node's records.
	 */
	uint32_t node, installation;
	/*
	 * The keeper had already stored records about its databases when this
	 * roster was created.
	 */
	bool is_inherited;
	unsigned nseats, nretired;
	struct roster_seat seats[PARTITION_NODES_MAX];
	struct roster_retired retired[ROSTER_RETIRED_MAX];
};

/* Returns the roster's entry for the node, or all zeros if there is none. */
struct roster_seat roster_seat_of(const struct roster *roster, uint32_t node);

/*
 * Returns the entry of a server that was removed or replaced, or NULL.
 * `installation` is the random number that identifies the server's records; if
 * it is unknown (0), the node id is looked up instead.
 */
const struct roster_retired *roster_find_retired(
    const struct roster *roster, uint32_t node, uint32_t installation);

/* The functions that change a roster return true if they have changed it. */

/*
 * Adds an entry for a node of corosync.conf. is_added says that the node has
 * just been added to the running cluster.
 */
bool roster_list(struct roster *roster, uint32_t node, bool is_added);

/*
 * The input of roster_update(): the keepers that now decide together (an active
 * view), and the configured nodes.
 */
struct roster_view {
	unsigned nlisted, nmembers;
	uint32_t listed[PARTITION_NODES_MAX]; /* the nodes of corosync.conf */
	/*
	 * The members' rosters. For a member that has sent none, only the field
	 * node is set.
	 */
	const struct roster *members[PARTITION_NODES_MAX];
	int64_t now_s;
};

/*
 * Merges the rosters of the view's members into this one. Records for each
 * member the random number that identifies its records (its installation), and
 * marks the numbers of removed or replaced nodes as retired.
 */
bool roster_update(struct roster *roster, const struct roster_view *view);

/*
 * Returns true if the roster, and with it the keeper's records, were made by a
 * node with another id, so that this server is a clone. Without this check, the
 * keepers would rely on records that belong to that other node.
 */
bool decide_roster_is_copy(const struct roster *roster, uint32_t self);

/*
 * The first message that a keeper sends after each change of the process group.
 */
struct introduction {
	struct roster roster;
	/* The sender has recently worked in a cluster that had a primary. */
	bool is_served;
};

enum roster_meeting {
	ROSTER_AGREE,
	/* This node's records are not valid in this cluster. */
	ROSTER_OWN_VOID,
	/* The other node's records are not valid in this cluster. */
	ROSTER_OTHER_VOID,
	/*
	 * The records of one of the two nodes are not valid, but it is unknown
	 * whose.
	 */
	ROSTER_UNDECIDED,
};

/*
 * Decides whether two keepers may use each other's stored records. If not, the
 * side that has a primary keeps its records; failing that, the side that has
 * added the other to its cluster; failing that, the side that has removed or
 * replaced the other. Both keepers reach the same result.
 *
 * Without this check, a foreign record that seems newer would replace the
 * cluster's own.
 */
enum roster_meeting decide_roster_meeting(
    const struct introduction *own, const struct introduction *other);

#endif
