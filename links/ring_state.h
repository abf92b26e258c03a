/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ring_state.h - the state of corosync's ring on this node, from corosync's own
 * statistics. Every call blocks while corosync does not answer.
 */
#ifndef LINKS_RING_STATE_H
#define LINKS_RING_STATE_H

#include <stdbool.h>
#include <stdint.h>

#include "links/config.h"

struct ring_state_source;
struct why;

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

/* Returns NULL with the reason in why if corosync does not run. */
struct ring_state_source *ring_state_open(struct why *why);
void ring_state_close(struct ring_state_source *source);

void ring_state_read_shape(
    struct ring_state_source *source, struct ring_shape *ret_shape);

/* Returns false if corosync has ended. */
bool ring_state_read(struct ring_state_source *source,
    const struct config *config, const struct ring_shape *shape,
    struct ring_state *ret_state);

/* Returns the members of the ring, this node included. */
uint32_t ring_state_members(
    struct ring_state_source *source, const struct config *config);

#endif
