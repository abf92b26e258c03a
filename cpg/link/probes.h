/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * probes.h - sends and echoes the probes that find paths that lose long packets
 * (narrow.h), and writes the findings into this node's status.
 */
#ifndef LINK_PROBES_H
#define LINK_PROBES_H

#include "cpg/link/narrow.h"

struct link_watch;

/* Must be zeroed before the first use. */
struct probes {
	struct narrow nodes[CONFIG_NODES_MAX];
	unsigned ticks;
	/* Nodes that long packets are not known to reach. */
	uint32_t unclear;
	bool has_limit;       /* some path is narrow */
	uint64_t retransmits; /* corosync's counter at the last query */
	unsigned nrising;     /* queries in a row at which it had grown */
};

/* Must be called every LINK_WATCH_MS. */
void probes_tick(struct link_watch *watch, struct moment now);

/* Handles a probe or an echo. Returns false if the packet is neither. */
bool probes_take(struct link_watch *watch, const void *bytes, size_t nbytes);

/* Must be called after each query of corosync. */
void probes_note_retransmits(struct probes *probes, uint64_t retransmits);

#endif
