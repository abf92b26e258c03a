/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * access_orders.h - sends a close_order to every node that does not run the
 * database, and repeats it. Only the nodes that run it know its port and owner.
 */
#ifndef KEEPER_FIREWALL_ACCESS_ORDERS_H
#define KEEPER_FIREWALL_ACCESS_ORDERS_H

#include "lib/moment.h"

#define ACCESS_ORDERS_AGAIN_MS 1000

/* Must be called often. */
void access_orders_review(struct moment now);

#endif
