/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cmap_config.h - reads the configuration of the running corosync from cmap,
 * the address of each link, and the state of the ring. Blocks while corosync
 * does not answer.
 */
#ifndef LINKS_CMAP_CONFIG_H
#define LINKS_CMAP_CONFIG_H

#include <stdbool.h>

#include "links/config.h"

struct cmap_config;
struct why;

struct cmap_config *cmap_config_open(struct why *why);
void cmap_config_close(struct cmap_config *cmap);

bool cmap_config_read(
    struct cmap_config *cmap, struct config *ret_config, struct why *why);

/* Returns true if the configuration may have changed since the last call. Only
 * the first call waits for corosync. */
bool cmap_config_has_changed(struct cmap_config *cmap);

/* Connects, reads and disconnects. */
bool cmap_config_read_once(struct config *ret_config, struct why *why);

/* The properties of the ring that follow from corosync's configuration. */
struct ring_shape {
	bool has_links;    /* the transport is knet, not udp or udpu */
	unsigned token_ms; /* corosync's token timeout */
	/* Corosync's links, in the same order as the nodes' addresses. */
	unsigned nlinks;
	unsigned links[CONFIG_ADDRESSES_MAX]; /* link numbers */
	uint16_t ports[CONFIG_ADDRESSES_MAX];
};

struct ring_state {
	unsigned silent_ms;   /* since the last token was received */
	uint64_t gathers;     /* how often corosync has begun to form a ring */
	uint64_t retransmits; /* how many messages corosync has resent */
	/* The set of nodes that corosync reaches over at least one link. */
	uint32_t linked;
};

void cmap_read_ring_shape(
    struct cmap_config *cmap, struct ring_shape *ret_shape);

/* Returns false if corosync has ended. */
bool cmap_read_ring_state(struct cmap_config *cmap, const struct config *config,
    const struct ring_shape *shape, struct ring_state *ret_state);

/* Returns the members of the ring, this node included. */
uint32_t cmap_read_ring_members(
    struct cmap_config *cmap, const struct config *config);

#endif
