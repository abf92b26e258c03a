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
#ifndef LINKS_LINK_PRIVILEGED_H
#define LINKS_LINK_PRIVILEGED_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

#include "lib/moment.h"
#include "lib/sha256.h"
#include "lib/why.h"
#include "links/cmap_config.h"

/* Corosync's state as a plain value, which can be passed between processes. */
struct link_report {
	bool is_there; /* corosync answers */
	/* When `config` was last read; 0: it must be read again. */
	struct moment read;
	/*
	 * A counter that grows when the configuration has changed, and after
	 * each new connection to corosync, which may then belong to another
	 * cluster.
	 */
	unsigned turn;
	/* The configuration read last; it is kept while corosync is down. */
	struct config config;
	struct ring_shape shape;
	struct ring_state state;
};

struct link_privileged {
	int fd;
	pid_t pid;
};

/*
 * Starts the privileged child; the caller must be root. `directory` is where
 * the child stores the file that records this node's removal from the cluster
 * (left_out.h).
 */
bool link_privileged_start(
    struct link_privileged *privileged, const char *directory, struct why *why);

/*
 * Queries corosync's state. With is_anew, the configuration is read even if it
 * was read recently.
 */
void link_privileged_ask_corosync(struct link_privileged *privileged,
    bool is_anew, struct link_report *ret_report);

/*
 * Reads the key for messages between the nodes. *ret_left_out_by gets the id of
 * the node that reported this node's removal from the cluster, or 0 if it was
 * not removed.
 */
bool link_privileged_read_key(struct link_privileged *privileged,
    uint8_t ret_key[SHA256_BYTES], uint32_t *ret_left_out_by, struct why *why);

/*
 * Makes the packet filter drop corosync's packets from and to exactly the nodes
 * in this set (ring_filter.h).
 */
bool link_privileged_block(
    struct link_privileged *privileged, uint32_t nodes, struct why *why);

/*
 * Records that the node `by` has reported this node's removal from the cluster
 * (left_out.h).
 */
bool link_privileged_leave_out(
    struct link_privileged *privileged, uint32_t by, struct why *why);

#endif
