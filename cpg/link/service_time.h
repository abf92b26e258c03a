/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * service_time.h - measures for how long the nodes in corosync.conf have had a
 * primary. Pure.
 *
 * decide_left_out.h compares this time between two different lists of nodes.
 * All nodes with the same list must agree on it, even if their keepers were
 * started at different times.
 */
#ifndef LINK_SERVICE_TIME_H
#define LINK_SERVICE_TIME_H

#include <stdint.h>

#include "cpg/link/config.h"
#include "lib/moment.h"

struct service_time {
	/* When the first primary of this period was seen, and when the last. */
	struct moment since, last;
	unsigned nnodes; /* of the present list */
	uint32_t nodes[CONFIG_NODES_MAX];
};

/*
 * Sets the list of nodes. The time starts again if only half of the previous
 * nodes or fewer remain: they had no majority, so they did not continue the old
 * cluster.
 */
void service_time_list(
    struct service_time *time, const struct config *config, struct moment now);

/* Records that there is a primary now. */
void service_time_serves(struct service_time *time, struct moment now);

/* Takes over the time from another node with the same list, if it is longer. */
void service_time_learn(
    struct service_time *time, unsigned seconds, struct moment now);

/* Returns the time in seconds; 0 if there is no primary. */
unsigned service_time_read(const struct service_time *time, struct moment now);

#endif
