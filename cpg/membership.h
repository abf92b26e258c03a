/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * membership.h - reads the verdict of corosync's quorum service. The only file
 * that uses libquorum.
 *
 * A verdict is valid only together with a CPG view of the same ring (ring.h):
 * after a membership change the old verdict, about the previous ring, remains
 * until the quorum device has voted.
 */
#ifndef CPG_MEMBERSHIP_H
#define CPG_MEMBERSHIP_H

#include <stdbool.h>
#include <stdint.h>

#include "cpg/ring.h"

struct membership;
struct why;

struct verdict {
	struct ring ring;
	bool quorate;
	unsigned nmembers;
	uint32_t members[RING_MEMBERS_MAX];
};

/*
 * Connects to the quorum service. on_verdict() is called only from
 * membership_dispatch(), the first time with the present verdict. Returns NULL
 * with the reason in why if corosync does not run.
 */
struct membership *membership_open(
    void (*on_verdict)(void *context, const struct verdict *verdict),
    void *context, struct why *why);

int membership_fd(const struct membership *membership);

/* Returns false if corosync has ended. */
bool membership_dispatch(struct membership *membership, struct why *why);

#endif
