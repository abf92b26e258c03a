/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * votes.h - the quorum, the configured nodes and their votes, the votes of the
 * quorum device, and the timeouts from which the lease is calculated.
 *
 * Every call blocks while corosync does not answer, so only the corosync worker
 * may use it (corosync_worker.h). The connections last as long as that process,
 * which ends after any failure.
 */
#ifndef CPG_VOTES_H
#define CPG_VOTES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "cpg/tally.h"

struct corosync_worker_nodes;
struct why;

/* Returns false with the reason in why if corosync does not run. */
bool votes_open(uint32_t nodeid, struct why *why);

/*
 * Connects to the quorum service, and returns its descriptor or -1. When that
 * is readable, votes_dispatch() calls on_verdict(), the first time with the
 * present verdict. It returns false if corosync has ended.
 */
int votes_follow_quorum(
    void (*on_verdict)(const struct verdict *verdict), struct why *why);
bool votes_dispatch(struct why *why);

/*
 * Reads the vote counts, which takes some tens of microseconds if corosync
 * responds. with_list forces a new read of the node list, and must be set after
 * each notification of the quorum service. The list is also read when it has
 * changed, because a reload that removes absent nodes causes no notification.
 * Returns false if corosync has ended.
 */
bool votes_read(bool with_list, struct tally *ret_tally, struct why *why);

/* Sets the number of expected votes on all nodes that are present. Corosync
 * raises it again when more votes are present. */
bool votes_expect(unsigned n, struct why *why);

/* Gets the cluster's name, and each node with its name or, if it has none, its
 * first address. */
void votes_list_nodes(struct corosync_worker_nodes *ret_nodes);

#endif
