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

struct wire_in;
struct wire_out;

#define ROSTER_RETIRED_MAX 32

/* A node of corosync.conf. */
struct roster_seat {
	uint32_t node;
	/*
	 * The random number that identifies the node's records; 0: unknown, or
	 * the node runs a GaussHA version before 0.7.0.
	 */
	uint32_t installation;
	/*
	 * The node was added to the running cluster, and has been in no view
	 * yet.
	 */
	bool is_awaited;
};

struct roster_retired {
	uint32_t node, installation; /* as they were in the roster_seat */
	/* When the installation was retired, by the wall clock. */
	int64_t when_s;
	/*
	 * True if the node was removed from the cluster; false if another
	 * installation took over its node id.
	 */
	bool was_removed;
};

struct roster {
	/*
	 * A random number that identifies the cluster. It is 0 until all nodes,
	 * each with a roster, have been in one view.
	 */
	uint32_t cluster;
	/* Identify the node that stores this roster. */
	uint32_t node, installation;
	/* The node already had records when this roster was created. */
	bool is_inherited;
	unsigned nseats, nretired;
	struct roster_seat seats[PARTITION_NODES_MAX];
	struct roster_retired retired[ROSTER_RETIRED_MAX];
};

void roster_put(struct wire_out *out, const struct roster *roster);
bool roster_get(struct wire_in *in, struct roster *ret_roster);

/* Returns the roster's entry for the node, or all zeros if there is none. */
struct roster_seat roster_seat_of(const struct roster *roster, uint32_t node);

/*
 * Returns the entry of a retired installation, or NULL. An unknown installation
 * (0) is looked up by its node id.
 */
const struct roster_retired *roster_find_retired(
    const struct roster *roster, uint32_t node, uint32_t installation);

/* The functions that change a roster return true if they have changed it. */

/*
 * Adds an entry for a node of corosync.conf. is_added says that the node has
 * just been added to the running cluster.
 */
bool roster_list(struct roster *roster, uint32_t node, bool is_added);

/* The input of roster_update(): an active view of the keepers. */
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
 * Merges the members' rosters into this one, records each member's installation
 * in its seat, and retires the installations of nodes that were removed or
 * replaced.
 */
bool roster_update(struct roster *roster, const struct roster_view *view);

/*
 * Returns true if the roster and its records were made by a node with another
 * id, so that this server is a clone. Without this check, a view would rely on
 * records that belong to that other node.
 */
bool decide_roster_is_copy(const struct roster *roster, uint32_t self);

/* The first message of a keeper in each group. */
struct introduction {
	struct roster roster;
	/* The keeper has just been in an active view with a primary. */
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
 * May two keepers use each other's records? If not, the side that has a primary
 * keeps its records; failing that, the side that has added the other to its
 * cluster; failing that, the side that has retired the other. Both keepers
 * reach the same result.
 *
 * Without this check, a foreign record with a higher view would replace the
 * cluster's.
 */
enum roster_meeting decide_roster_meeting(
    const struct introduction *own, const struct introduction *other);

#endif
