/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * lease_parts.h - functions that only the files of the lease share, so that
 * a beat has the same effect on both ways.
 */
#ifndef FENCING_LEASE_PARTS_H
#define FENCING_LEASE_PARTS_H

#include "fencing/lease.h"

/* If the last renewal is older than this, more than two beats were not
 * acknowledged. */
#define LEASE_LATE_MS (LEASE_BEAT_MS * 5 / 2)

/* Returns NULL if there is none. Node 0 finds an unused entry. */
struct lease_peer *lease_find_peer(struct lease *lease, uint32_t node);

/* Returns the newest beat that no longer counts. */
uint64_t lease_oldest(const struct lease *lease);

/* Renews the lease from a beat that a majority has acknowledged. */
void lease_grant(struct lease *lease, uint64_t number);

/* Sets the echo for the peer's beat, and the wait for its lease. */
void lease_promise(struct lease *lease, struct lease_peer *peer,
    uint64_t number, uint32_t lease_ms, struct moment now);

#endif
