/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * addresses.h - the virtual IPs that this node holds under its lease.
 *
 * The vip agent asks the keeper before it adds an address, and reports its
 * removal. The list is stored in a file for the next keeper process.
 */
#ifndef KEEPER_CORE_LEASE_ADDRESSES_H
#define KEEPER_CORE_LEASE_ADDRESSES_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/background_task.h"
#include "lib/moment.h"

#define ADDRESSES_MAX 8
#define ADDRESS_MAX   64 /* as text, with the terminating NUL */

struct ifaddrs;
struct keeper;

#define ADDRESS_DATABASE_MAX 64
#define ADDRESS_TRACES_MAX   32

/* An address that an agent has put on this node, or is about to. */
struct held_address {
	char address[ADDRESS_MAX]; /* "": unused entry */
	char database[ADDRESS_DATABASE_MAX];
	bool is_being_dropped;
	struct moment since;
};

/*
 * An address that some node has recently listed in its request for the lease.
 */
struct address_trace {
	uint32_t hash;
	struct moment seen; /* 0: unused entry */
};

/* The state of addresses.c. */
struct addresses {
	struct held_address held[ADDRESSES_MAX];
	struct moment checked_at;
	struct background_task dropper, expeller;
	/* The host's addresses when the keeper started. */
	struct ifaddrs *former;
	struct address_trace traces[ADDRESS_TRACES_MAX];
};

/* Reads the list of virtual IPs that the previous keeper process has stored. */
void addresses_init(struct keeper *keeper);

/*
 * Adds an address to the list. Returns false if it is empty or the list is
 * full.
 */
bool addresses_hold(
    struct keeper *keeper, const char *address, struct moment now);
/*
 * Stores the name of the database to which one of this node's virtual IPs
 * belongs; "" if the agent named none.
 */
void addresses_assign(
    struct keeper *keeper, const char *address, const char *database);
void addresses_leave(struct keeper *keeper, const char *address);

/*
 * Forgets addresses that are no longer on any interface, unless an agent may
 * still be adding them.
 */
void addresses_tick(struct keeper *keeper, struct moment now);

bool addresses_any(const struct keeper *keeper);

/* True if all, a result of getifaddrs(), contains the address. */
bool addresses_contain(const struct ifaddrs *all, const char *address);

/*
 * True if the address is on an interface although no agent has requested it
 * from this keeper. Addresses that the host had when the keeper started do not
 * count.
 */
bool addresses_strays(struct keeper *keeper, const char *address);

/*
 * Removes an address for which addresses_strays() is true, in a child process.
 * Does nothing while an earlier such child is still running.
 */
void addresses_expel(struct keeper *keeper, const char *address);

/*
 * Writes a hash of each of this node's virtual IPs to ret_hashes, for the lease
 * requests to other nodes. Returns their number.
 */
unsigned addresses_hashes(
    const struct keeper *keeper, uint32_t ret_hashes[ADDRESSES_MAX]);
uint32_t addresses_hash(const char *address);

/*
 * Removes this node's addresses in a child process, with the stop action of the
 * vip agent. Does nothing while such a child is running. With keeps_paused, an
 * address stays if a pause lets its database run without a lease.
 */
void addresses_drop(
    struct keeper *keeper, const char *reason, bool keeps_paused);

/* As addresses_drop(), for one address that the primary `node` has too. */
void addresses_yield(
    struct keeper *keeper, const char *address, const char *node);

/* True while addresses are being removed. No address may be added meanwhile. */
bool addresses_are_dropped(const struct keeper *keeper);

/*
 * The keeper remembers which addresses the cluster's nodes had a moment ago.
 *
 * If a node of this cluster had a virtual IP until recently, no foreign machine
 * is using it, and the vip agent need not probe for a conflict.
 */

/* Records the hashes (addresses_hash()) of a node's present addresses. */
void addresses_note_recent(struct keeper *keeper, const uint32_t *hashes,
    unsigned nhashes, struct moment now);

bool addresses_is_recent(
    const struct keeper *keeper, const char *address, struct moment now);

#endif
