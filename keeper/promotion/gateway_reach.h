/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * gateway_reach.h - measures for how long this node's primary has reached fewer
 * gateways than a standby.
 */
#ifndef KEEPER_PROMOTION_GATEWAY_REACH_H
#define KEEPER_PROMOTION_GATEWAY_REACH_H

#include <stdbool.h>

#include "lib/moment.h"

struct database;

/*
 * Which of two nodes reaches more gateways?
 *
 * The quorum device provides the numbers, also in clusters with an odd number
 * of nodes: a node that clients cannot reach is a bad primary. Reaches are only
 * compared, so a gateway that is down for all nodes changes nothing.
 */

struct reach {
	unsigned ngateways; /* configured; 0: nothing is known */
	unsigned nanswering;
};

/* Returns true if the other node reaches more. False if one of the two numbers
 * is unknown. */
bool decide_gateway_reach_is_less(
    const struct reach *reach, const struct reach *other);

/* Returns true if the node is known to reach too few gateways for the quorum
 * device's vote, which needs more than half of them. */
bool decide_gateway_reach_is_too_low(const struct reach *reach);

void gateway_reach_tick(struct database *database, struct moment now);

/*
 * True if the primary has reached fewer gateways for at least gateway_timeout.
 */
bool gateway_reach_is_overdue(
    const struct database *database, struct moment now);

#endif
