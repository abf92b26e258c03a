/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_address.h - decides where the address belongs, whether it is healthy,
 * and whether it may be added.
 */
#ifndef AGENTS_VIP_DECIDE_ADDRESS_H
#define AGENTS_VIP_DECIDE_ADDRESS_H

#include "ocf/status.h"

struct facts;
struct link;
struct why;

/* On which interface does the address belong, and with which prefix length? */

enum place_verdict {
	PLACE_FOUND,
	PLACE_NO_SUCH_NIC,
	/* The parameter nic is not set, and no network contains the address. */
	PLACE_NO_NETWORK,
	/* The parameter nic is set, but no network there contains the address.
	 */
	PLACE_NO_PREFIX,
};

struct place {
	const struct link *link; /* points into the facts; NULL if not found */
	unsigned prefix;
};

/*
 * Pure. Explicit parameters take priority. Otherwise the connected network that
 * contains the address is used: the longest prefix first, then an interface
 * with carrier, then the lower metric, like the kernel's routing.
 */
enum place_verdict decide_place(
    const struct facts *facts, struct place *ret_location);

/* Explains the verdict in a sentence. */
void decide_place_tell(
    enum place_verdict verdict, const struct facts *facts, struct why *ret_why);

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

/* Pure. Returns the first problem in the order above. */
enum health_verdict decide_health(const struct facts *facts);

/* Returns the monitor's exit code for the verdict. */
enum ocf_status decide_health_status(enum health_verdict verdict);

/* Explains the verdict in a sentence. */
void decide_health_tell(enum health_verdict verdict, const struct facts *facts,
    struct why *ret_why);

/* May this host add the address? */

enum take_verdict {
	TAKE_ALREADY_HELD, /* correctly */
	TAKE_HELD_WRONGLY, /* on this host, but not as configured */
	TAKE_NO_SUCH_NIC,
	TAKE_NO_NETWORK,
	TAKE_NO_PREFIX,
	TAKE_LABEL_TOO_LONG,
	TAKE_LINK_DOWN,
	TAKE_NO_CARRIER,
	TAKE_PROBE_FIRST, /* probe the network, then decide again */
	TAKE_CONFLICT,
	TAKE_NOW,
};

/* Pure. */
enum take_verdict decide_take(const struct facts *facts);

/* Converts a verdict of decide_take() into an exit code of the start action. */
enum ocf_status decide_take_status(enum take_verdict verdict);

/* Explains the verdict in a sentence. */
void decide_take_tell(
    enum take_verdict verdict, const struct facts *facts, struct why *ret_why);

#endif
