/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * corosync_map.h - reads corosync's configuration map, or the map of its
 * statistics. Every call blocks while corosync does not answer.
 */
#ifndef CPG_COROSYNC_MAP_H
#define CPG_COROSYNC_MAP_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <corosync/cmap.h>

struct why;

bool corosync_map_open(
    cmap_map_t map, cmap_handle_t *ret_handle, struct why *why);

/* Returns an unsigned value of 8, 16 or 32 bits, or fallback if there is none.
 * key is a format for printf(). */
uint32_t corosync_map_number(cmap_handle_t map, uint32_t fallback,
    const char *key, ...) __attribute__((format(printf, 3, 4)));

/* Returns false and sets ret_text to "" if there is no such string. */
bool corosync_map_text(cmap_handle_t map, char *ret_text, size_t size,
    const char *key, ...) __attribute__((format(printf, 4, 5)));

/*
 * Gets corosync's timeouts "token" and "consensus" that are in effect. If a
 * reload changes them meanwhile, both are old values or both are new ones.
 */
void corosync_map_timers(
    cmap_handle_t map, uint32_t *ret_token_ms, uint32_t *ret_consensus_ms);

/* From now on, cmap_dispatch() sets *has_changed when a key with this prefix
 * was added, changed or deleted. */
cs_error_t corosync_map_track(
    cmap_handle_t map, const char *prefix, bool *has_changed);

/* Gets this node's index in the nodelist. */
bool corosync_map_own_index(
    cmap_handle_t map, uint32_t *ret_index, struct why *why);

/* Returns the id of the node at this index, or 0 if the entry is empty: removed
 * nodes leave gaps in the nodelist. */
uint32_t corosync_map_node_id(cmap_handle_t map, unsigned index);

#endif
