/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * gateway_reach.h - measures for how long this node's primary has reached fewer
 * gateways than a standby.
 */
#ifndef KEEPER_FEATURES_HANDOVER_GATEWAY_REACH_H
#define KEEPER_FEATURES_HANDOVER_GATEWAY_REACH_H

#include <stdbool.h>

#include "lib/moment.h"

struct database;

void gateway_reach_tick(struct database *database, struct moment now);

/*
 * True if the primary has reached fewer gateways for at least gateway_timeout.
 */
bool gateway_reach_is_overdue(
    const struct database *database, struct moment now);

#endif
