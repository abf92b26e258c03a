/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * address_traces.h - remembers which addresses the cluster's nodes had a moment
 * ago.
 *
 * If a node had an address until recently, no foreign machine is using it, and
 * a conflict check is unnecessary.
 */
#ifndef KEEPER_LEASE_ADDRESS_TRACES_H
#define KEEPER_LEASE_ADDRESS_TRACES_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/moment.h"

/* Records the hashes (addresses_hash()) of a node's present addresses. */
void address_traces_note(
    const uint32_t *hashes, unsigned nhashes, struct moment now);

bool address_traces_has(const char *address, struct moment now);

#endif
