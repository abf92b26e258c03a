/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_address.h - may a client address be added to this node?
 *
 * Does not depend on Pacemaker's fencing. This node must have the lease, and no
 * other node may still have the address.
 */
#ifndef FENCING_DECIDE_ADDRESS_H
#define FENCING_DECIDE_ADDRESS_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/why.h"

struct address_other {
	const char *name;
	/* Its keeper is in the group and has reported its addresses. */
	bool is_member;
	bool holds;      /* it reported that it has this address */
	bool is_fenced;  /* fenced by a device after its last echo (lease.h) */
	int64_t left_ms; /* until its lease has certainly expired; 0: it has */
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

/* ret_other is the node that the verdict is about, or NULL. */
enum address_verdict decide_address(
    const struct address_facts *facts, const struct address_other **ret_other);

/* True if the previous holder has just removed the address or was fenced by a
 * device, so no check for a conflict is needed first. */
bool decide_address_is_vacated(const struct address_facts *facts);

void decide_address_why(enum address_verdict verdict,
    const struct address_other *other, struct why *ret_why);

/* A database of this node. */
struct address_database {
	const char *name;
	bool is_paused;       /* promotions are paused, so it needs no lease */
	bool is_primary_here; /* now, or when the node last had a majority */
};

/*
 * Returns true if an address may stay on a node without a lease, because its
 * database is paused. name is the database that the address belongs to, or ""
 * if that is unknown.
 */
bool decide_address_stays(
    const char *name, const struct address_database all[], unsigned n);

#endif
