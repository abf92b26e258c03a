/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * link_corosync.h - reads from corosync what is needed to watch the links
 * between the nodes. Reconnects when corosync returns. Blocks while corosync
 * does not answer.
 */
#ifndef LINK_LINK_COROSYNC_H
#define LINK_LINK_COROSYNC_H

#include "cpg/link/cmap_config.h"
#include "cpg/link/ring_state.h"
#include "lib/moment.h"

/* A plain value, which can be passed between processes. */
struct link_report {
	bool is_there;      /* corosync answers */
	struct moment read; /* when config was read; 0: read it again */
	/* Grows when the configuration has changed, and when corosync has
	 * returned, because it may belong to another cluster then. */
	unsigned turn;
	struct config config; /* the last one, kept while corosync is down */
	struct ring_shape shape;
	struct ring_state state;
};

/* Must be zeroed before the first use. */
struct link_corosync {
	struct cmap_config *cmap;
	struct ring_state_source *source; /* NULL: not connected */
	struct moment opened;             /* the last attempt to connect */
	struct link_report report;
};

/* Updates corosync->report. is_anew: also read the configuration again, even if
 * it was read recently. */
void link_corosync_read(
    struct link_corosync *corosync, bool is_anew, struct moment now);

#endif
