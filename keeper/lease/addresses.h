/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * addresses.h - the client addresses that this node holds under its lease.
 *
 * The vip agent asks the keeper before it adds an address, and reports its
 * removal. The list is stored in a file for the next keeper process.
 */
#ifndef KEEPER_LEASE_ADDRESSES_H
#define KEEPER_LEASE_ADDRESSES_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/moment.h"

#define ADDRESSES_MAX 8
#define ADDRESS_MAX   64 /* as text, with the terminating NUL */

/* Reads the previous keeper's list. directory NULL: nothing is stored. */
void addresses_init(const char *directory);

/* Returns false if the list is full. */
bool addresses_hold(const char *address, struct moment now);
/* Notes the database of a held address; "": the agent has named none. */
void addresses_assign(const char *address, const char *database);
void addresses_leave(const char *address);

/* Removes addresses that are no longer on any interface, unless an agent may
 * still be adding them. */
void addresses_tick(struct moment now);

bool addresses_any(void);

/*
 * True if the address is on an interface although no agent has requested it
 * from this keeper. Addresses that the host had when the keeper started do not
 * count.
 */
bool addresses_strays(const char *address);

/* Removes an address for which addresses_strays() is true, in a child process.
 * Does nothing while such a child is running. */
void addresses_expel(const char *address);

/* Returns a hash of each address, for the lease requests to other nodes. */
unsigned addresses_hashes(uint32_t ret_hashes[ADDRESSES_MAX]);
uint32_t addresses_hash(const char *address);

/* Removes addresses in a child process, like the stop action of the vip agent.
 * Does nothing while one is running. may_stay is called with the database of
 * each address; NULL: none stays. */
void addresses_drop(const char *reason, bool (*may_stay)(const char *database));

/* True while addresses are being removed. No address may be added meanwhile. */
bool addresses_are_dropped(void);

/*
 * The keeper remembers which addresses the cluster's nodes had a moment ago.
 *
 * If a node had an address until recently, no foreign machine is using it, and
 * a conflict check is unnecessary.
 */

/* Records the hashes (addresses_hash()) of a node's present addresses. */
void addresses_note_recent(
    const uint32_t *hashes, unsigned nhashes, struct moment now);

bool addresses_is_recent(const char *address, struct moment now);

#endif
