/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * narrow.h - judges whether this node can share a ring with another one, from
 * the packet sizes that reach it on all links (path_mtu.h). A path is narrow if
 * it passes short packets and silently loses long ones. Pure.
 *
 * The other node is blocked if all paths that still answer have shrunk. It is
 * also blocked for a while if corosync stalls soon after any path became
 * narrow: knet takes minutes to adapt to that, but measures again when a link
 * returns.
 */
#ifndef LINK_NARROW_H
#define LINK_NARROW_H

#include "cpg/link/hearing.h"
#include "cpg/link/path_mtu.h"

/* Must be zeroed before the first use. */
struct narrow {
	struct path_mtu paths[CONFIG_ADDRESSES_MAX];
	unsigned silent[CONFIG_ADDRESSES_MAX]; /* ticks without a result */
	unsigned good, bad;                    /* results in a row */
	bool has_shrunk;
	unsigned stall_ticks; /* since a stall was blamed on these paths */
};

/* Must be called every LINK_WATCH_MS while the other node is alive. is_stalled:
 * corosync on some node retransmits without success. */
void narrow_tick(struct narrow *narrow, bool is_stalled);

/* Must be called instead while the other node is absent. Drops the verdict, but
 * keeps the limits, which explain why that node was fenced. */
void narrow_pause(struct narrow *narrow);

/* Returns true if this path should be probed without the usual pause. */
bool narrow_is_urgent(const struct narrow *narrow, unsigned link);

/* Returns true if long packets are known to reach the other node. */
bool narrow_is_clear(const struct narrow *narrow);

/* Adds the findings about the node at this place to this node's status. */
void narrow_report(
    const struct narrow *narrow, unsigned place, struct hearing_sizes *sizes);

#endif
