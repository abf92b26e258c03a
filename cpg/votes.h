/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * votes.h - the configured nodes and their votes, the votes of the quorum
 * device, and the timeouts from which the lease is calculated. The only file of
 * the keeper that uses libvotequorum and libcmap. Every call blocks while
 * corosync does not answer, so only the corosync worker may use it
 * (corosync_worker.h).
 */
#ifndef CPG_VOTES_H
#define CPG_VOTES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "cpg/tally.h"

struct votes;
struct why;

/* Returns NULL with the reason in why if corosync does not run. */
struct votes *votes_open(uint32_t nodeid, struct why *why);

/*
 * Reads the vote counts, which takes some tens of microseconds if corosync
 * responds. with_list forces a new read of the node list, and must be set after
 * each notification of the quorum service. The list is also read when it has
 * changed, because a reload that removes absent nodes causes no notification.
 * Returns false if corosync has ended.
 */
bool votes_read(struct votes *votes, bool with_list, struct tally *ret_tally,
    struct why *why);

/* Sets the number of expected votes on all nodes that are present. Corosync
 * raises it again when more votes are present. */
bool votes_expect(struct votes *votes, unsigned n, struct why *why);

/* Gets the i-th node in the nodelist, with its name or, if it has none, its
 * first address. Returns false if there are fewer nodes. */
bool votes_node_at(struct votes *votes, unsigned i, uint32_t *ret_node,
    char *ret_name, size_t size);

/* Gets the cluster's name in corosync.conf, "" if it has none. Returns false if
 * corosync does not answer. */
bool votes_cluster(struct votes *votes, char *ret_name, size_t size);

#endif
