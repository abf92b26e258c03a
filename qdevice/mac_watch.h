/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mac_watch.h - detects another host that answers ARP requests for a missing
 * node. These answers count as signs of life, so they prevent the remaining
 * half from getting the vote. Pure.
 */
#ifndef QDEVICE_MAC_WATCH_H
#define QDEVICE_MAC_WATCH_H

#include <stdbool.h>

#include "cpg/link/config.h"
#include "keeper/api/qdevice.h"
#include "lib/moment.h"

/* How long an answer is remembered. */
#define MAC_WATCH_MS 10000
/* A node may have several interfaces in one network. */
#define MAC_WATCH_OWN_MAX 4

/* Must be zeroed before the first use. */
struct mac_watch {
	struct {
		/* Hardware addresses seen while the node was in the ring, the
		 * latest first. */
		unsigned nown;
		uint8_t own[MAC_WATCH_OWN_MAX][QDEVICE_MAC];
		/* Another address, seen since the node is missing. */
		uint8_t foreign[QDEVICE_MAC];
		struct moment heard; /* when foreign was seen; 0: never */
	} nodes[CONFIG_NODES_MAX];
};

/* Records an ARP message that contains the node's IP address. Returns true if
 * it comes from another host that was not known yet. */
bool mac_watch_hear(struct mac_watch *watch, unsigned place,
    const uint8_t mac[QDEVICE_MAC], bool is_missing, struct moment now);

/* Returns the place of the first missing node for which another host answers,
 * or CONFIG_NODES_MAX. */
unsigned mac_watch_find(
    const struct mac_watch *watch, uint32_t missing, struct moment now);

#endif
