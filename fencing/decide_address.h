/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_address.h - may a client address be added to this node?
 *
 * The decision does not depend on Pacemaker's fencing. This node must have the
 * lease, and no other node may still have the address.
 */
#ifndef FENCING_DECIDE_ADDRESS_H
#define FENCING_DECIDE_ADDRESS_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/why.h"

struct address_other {
	const char *name;
	/*
	 * The other node's keeper is in the group and has reported its
	 * addresses.
	 */
	bool is_member;
	/* The node has reported that it has this address. */
	bool holds;
	/*
	 * A fence device has fenced the node since its lease was last renewed.
	 */
	bool is_fenced;
	/*
	 * Time until the node's lease has certainly expired; 0: it has expired.
	 */
	int64_t left_ms;
};

struct address_facts {
	bool is_fenced; /* this node is marked as fenced */
	bool is_active, has_lease, all_reported;
	bool is_dropping; /* this node is removing its addresses */
	/* A node of this cluster had the address a moment ago. */
	bool was_ours;
	unsigned nothers;
	const struct address_other *others; /* all other configured nodes */
};

enum address_verdict {
	/* Every verdict but ADDRESS_FREE means that the caller must wait. */
	ADDRESS_FENCED_HERE,
	ADDRESS_NO_VIEW,
	ADDRESS_NO_LEASE,
	ADDRESS_DROPPING,
	ADDRESS_NOT_REPORTED,
	ADDRESS_ELSEWHERE,
	ADDRESS_AWAITS_LEASE,
	ADDRESS_FREE,
};

/*
 * Decides whether this node may add the address. *ret_other is set to the node
 * that the verdict is about, or to NULL.
 */
enum address_verdict decide_address(
    const struct address_facts *facts, const struct address_other **ret_other);

/*
 * Returns true if the address is free because its previous holder has just
 * removed it or was fenced by a device. The caller can then skip the check for
 * an address conflict.
 */
bool decide_address_is_vacated(const struct address_facts *facts);

void decide_address_why(enum address_verdict verdict,
    const struct address_other *other, struct why *ret_why);

/* What decide_address_stays() needs to know about a database on this node. */
struct address_database {
	const char *name;
	/* Promotions are paused, so the database needs no lease. */
	bool is_paused;
	/*
	 * The primary is on this node, or was when the node last had a
	 * majority.
	 */
	bool is_primary_here;
};

/*
 * Returns true if an address may stay on a node without a lease, because its
 * database is paused. name is the database that the address belongs to, or ""
 * if that is unknown.
 */
bool decide_address_stays(
    const char *name, const struct address_database all[], unsigned n);

#endif
