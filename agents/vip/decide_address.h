/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_address.h - decides where the address belongs, whether it is healthy,
 * and whether it may be added.
 */
#ifndef AGENTS_VIP_DECIDE_ADDRESS_H
#define AGENTS_VIP_DECIDE_ADDRESS_H

#include "ocf/status.h"

struct vip_facts;
struct link;
struct why;

/* On which interface does the address belong, and with which prefix length? */

enum location_verdict {
	LOCATION_FOUND,
	LOCATION_NO_SUCH_NIC,
	/*
	 * The parameter "nic" is not set, and no network of this host contains
	 * the address.
	 */
	LOCATION_NO_NETWORK,
	/*
	 * The parameter "nic" is set, but no network on that interface contains
	 * the address, so its prefix length is unknown.
	 */
	LOCATION_NO_PREFIX,
};

struct address_location {
	const struct link *link; /* points into the facts; NULL if not found */
	unsigned prefix;
};

/*
 * Decides on which interface the address belongs, and with which prefix length.
 * Explicit parameters take priority. Otherwise the connected network that
 * contains the address is used: the longest prefix first, then an interface
 * with carrier, then the lower metric, like the kernel's routing. Pure.
 */
enum location_verdict decide_location(
    const struct vip_facts *facts, struct address_location *ret_location);

/* Explains the verdict in a sentence. */
void decide_location_explain(enum location_verdict verdict,
    const struct vip_facts *facts, struct why *ret_why);

/* Is the address on this host and reachable? */

enum health_verdict {
	HEALTH_GOOD,
	HEALTH_ABSENT,
	HEALTH_ELSEWHERE, /* on the wrong interface */
	HEALTH_WRONG_PREFIX,
	HEALTH_LINK_DOWN,
	HEALTH_NO_CARRIER,
	HEALTH_DAD_FAILED,
	HEALTH_TENTATIVE,
};

/*
 * Returns the address's first problem, in the order of enum health_verdict.
 * Pure.
 */
enum health_verdict decide_health(const struct vip_facts *facts);

/* Returns the monitor's exit code for the verdict. */
enum ocf_status decide_health_status(enum health_verdict verdict);

/* Explains the verdict in a sentence. */
void decide_health_explain(enum health_verdict verdict,
    const struct vip_facts *facts, struct why *ret_why);

/* May this host add the address? */

enum acquire_verdict {
	ACQUIRE_ALREADY_HELD, /* on this host, as configured */
	ACQUIRE_HELD_WRONGLY, /* on this host, but not as configured */
	ACQUIRE_NO_SUCH_NIC,
	ACQUIRE_NO_NETWORK,
	ACQUIRE_NO_PREFIX,
	ACQUIRE_LABEL_TOO_LONG,
	ACQUIRE_LINK_DOWN,
	ACQUIRE_NO_CARRIER,
	ACQUIRE_PROBE_FIRST, /* probe the network, then decide again */
	ACQUIRE_CONFLICT,
	ACQUIRE_NOW,
};

enum acquire_verdict decide_acquire(const struct vip_facts *facts);

/* Converts a verdict of decide_acquire() into an exit code of the start action.
 */
enum ocf_status decide_acquire_status(enum acquire_verdict verdict);

/* Explains the verdict in a sentence. */
void decide_acquire_explain(enum acquire_verdict verdict,
    const struct vip_facts *facts, struct why *ret_why);

#endif
