/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * node_zone.h - determines the node's zone, and whether its database is a
 * standby or a cascade standby.
 */
#ifndef OPENGAUSS_NODE_ZONE_H
#define OPENGAUSS_NODE_ZONE_H

#include <stdbool.h>

#include "gauss/role.h"
#include "lib/moment.h"

struct observer;
struct request_registration;
struct why;

/*
 * Fills in the registration's members about zones and cascades. Reading the
 * node attribute needs a process, so it is read only once a minute, or if
 * is_news is set. *ret_complaint is set if the parameter zones does not have
 * the node's zone.
 */
void node_zone_find(const struct observer *observer, const char *node,
    bool is_news, struct moment deadline, struct request_registration *of,
    struct why *ret_complaint);

/* Returns the role for this node's standby. With regions the keeper decides,
 * and the result is ROLE_UNKNOWN until it has. Otherwise the parameter cascades
 * does. */
enum role node_zone_role(
    const struct observer *observer, struct moment deadline);

/* The same, but the parameter cascades decides if the keeper has not. */
enum role node_zone_start_role(
    const struct observer *observer, struct moment deadline);

#endif
