/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * reach.h - compares how many gateways two nodes reach.
 *
 * A node that clients cannot reach is a bad primary. The quorum device provides
 * the numbers, also in clusters with an odd number of nodes. The numbers are
 * only compared between nodes, so a gateway that is down for all nodes changes
 * nothing.
 */
#ifndef KEEPER_SERVICES_GROUP_REACH_H
#define KEEPER_SERVICES_GROUP_REACH_H

#include <stdbool.h>

struct reach {
	unsigned ngateways; /* configured; 0: nothing is known */
	unsigned nanswering;
};

/*
 * Returns true if the other node reaches more gateways, and false if either
 * number is unknown.
 */
bool decide_gateway_reach_is_less(
    const struct reach *reach, const struct reach *other);

/* Returns true if the node is known to reach too few gateways for the quorum
 * device's vote, which needs more than half of them. */
bool decide_gateway_reach_is_too_low(const struct reach *reach);

#endif
