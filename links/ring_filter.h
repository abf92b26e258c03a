/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ring_filter.h - drops corosync's packets from and to some nodes, with a table
 * of its own in the kernel's packet filter.
 */
#ifndef LINKS_RING_FILTER_H
#define LINKS_RING_FILTER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "links/config.h"

#define RING_FILTER_TABLE    "gaussha_ring"
#define RING_FILTER_TEXT_MAX 32768

struct why;

/* Writes the input for nft that drops the packets of exactly the nodes in this
 * set. Returns false if the text does not fit. Pure. */
bool ring_filter_write(const struct config *config,
    const uint16_t ports[CONFIG_ADDRESSES_MAX], uint32_t nodes,
    char ret_text[RING_FILTER_TEXT_MAX]);

/*
 * Loads the rules from ring_filter_write() with nft. Blocks until nft has
 * finished, for a second at most.
 */
bool ring_filter_set(const char *text, struct why *why);

/* Like ring_filter_set(), but waits for ms at most. */
bool ring_filter_set_within(const char *text, int64_t ms, struct why *why);

/* Removes the filter. Blocks like ring_filter_set(). */
void ring_filter_clear(void);

#endif
