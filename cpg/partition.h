/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * partition.h - the partition of this node according to corosync: the keepers
 * in the process group, and votequorum's verdict on its ring.
 */
#ifndef CPG_PARTITION_H
#define CPG_PARTITION_H

#include "cpg/ring.h"

/*
 * The simulator in tests/simulators/sim overrides this with a smaller number.
 */
#ifndef PARTITION_NODES_MAX
#define PARTITION_NODES_MAX 16
#endif

/* The keepers in the process group, and its ring. */
struct partition_group {
	struct ring ring;
	unsigned nnodes;
	uint32_t nodes[PARTITION_NODES_MAX];
};

/* A configured node, from votequorum. */
struct voter {
	uint32_t node;
	unsigned votes;
	bool in_ring; /* the node is in this partition's ring */
};

/* The last verdict of votequorum. */
struct partition_verdict {
	struct ring ring;
	bool quorate;
	unsigned quorum;       /* votes needed */
	unsigned device_votes; /* votes that the quorum device casts here now */
	bool has_device;       /* a quorum device with votes is configured */
	/*
	 * The quorum device is GaussHA's own. It never votes for a half of the
	 * nodes that may have missed a later decision of the keepers, so the
	 * other half may continue without waiting for those nodes.
	 */
	bool is_gateway;
	/* Votes that corosync expects, and votes that are present. */
	unsigned expected, present;
	unsigned nvoters;
	struct voter voters[PARTITION_NODES_MAX];
};

bool partition_verdict_equal(
    const struct partition_verdict *a, const struct partition_verdict *b);

/* Returns true if corosync's configuration lists the node, or if that list is
 * not known yet. */
bool partition_is_configured(
    const struct partition_verdict *verdict, uint32_t node);

#endif
