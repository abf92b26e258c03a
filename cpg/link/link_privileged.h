/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * link_privileged.h - a child process with root's rights for the process that
 * watches the links. That process parses packets from the network, so it does
 * not run as root. The child queries corosync, reads its key file, sets the
 * packet filter, and records that this node was left out of the cluster. It
 * accepts only these fixed requests, and parses no packets.
 *
 * Each call blocks until corosync or nft has answered. If the child has ended,
 * the caller's process exits.
 */
#ifndef CPG_LINK_LINK_PRIVILEGED_H
#define CPG_LINK_LINK_PRIVILEGED_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

#include "cpg/link/cmap_config.h"
#include "cpg/link/ring_state.h"
#include "lib/moment.h"
#include "lib/sha256.h"
#include "lib/why.h"

/* Corosync's state as a plain value, which can be passed between processes. */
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

struct link_privileged {
	int fd;
	pid_t pid;
};

/* Must be called as root. directory: where left_out.h keeps its file. */
bool link_privileged_start(
    struct link_privileged *privileged, const char *directory, struct why *why);

/*
 * Queries corosync's state. With is_anew, the configuration is read even if it
 * was read recently.
 */
void link_privileged_ask_corosync(struct link_privileged *privileged,
    bool is_anew, struct link_report *ret_report);

/* Returns the key for messages between the nodes, and the node that reported
 * that the cluster has removed this one; 0 if it has not. */
bool link_privileged_read_key(struct link_privileged *privileged,
    uint8_t ret_key[SHA256_BYTES], uint32_t *ret_left_out_by, struct why *why);

/* Drops corosync's packets from and to the nodes in this set, and of no others:
 * ring_filter.h. */
bool link_privileged_block(
    struct link_privileged *privileged, uint32_t nodes, struct why *why);

/* Records that this node was left out of the cluster: left_out.h. */
bool link_privileged_leave_out(
    struct link_privileged *privileged, uint32_t by, struct why *why);

#endif
