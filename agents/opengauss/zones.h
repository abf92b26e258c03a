/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * zones.h - determines the node's zone, and whether its database is a standby
 * or a cascade standby.
 */
#ifndef AGENTS_OPENGAUSS_ZONES_H
#define AGENTS_OPENGAUSS_ZONES_H

#include <stdbool.h>

#include "gauss/db_state.h"
#include "lib/moment.h"

struct agent_observer;
struct request_registration;
struct why;

/*
 * Fills in the registration's members about zones and cascades. Reading the
 * node attribute needs a process, so it is read only once a minute, or if
 * must_refresh is set. *ret_complaint is set if the parameter zones does not
 * have the node's zone.
 */
void zones_describe_node(const struct agent_observer *observer,
    const char *node, bool must_refresh, struct moment deadline,
    struct request_registration *of, struct why *ret_complaint);

/* Returns the role for this node's standby. With regions the keeper decides,
 * and the result is ROLE_UNKNOWN until it has. Otherwise the parameter cascades
 * does. */
enum role zones_node_role(
    const struct agent_observer *observer, struct moment deadline);

/*
 * Like zones_node_role(), but the parameter cascades decides if the keeper has
 * not.
 */
enum role zones_start_role(
    const struct agent_observer *observer, struct moment deadline);

#endif
