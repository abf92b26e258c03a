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
 * Fills in the members about zones and cascade standbys in the agent's
 * registration with the keeper. Reading the node attribute "zone" runs
 * crm_attribute, so it is read only once a minute, or if must_refresh is set.
 * *ret_complaint is set if the resource parameter "zones" does not list the
 * node's zone.
 */
void zones_describe_node(const struct agent_observer *observer,
    const char *node, bool must_refresh, struct moment deadline,
    struct request_registration *of, struct why *ret_complaint);

/*
 * Returns whether this node's database is a standby or a cascade standby. With
 * two regions the keeper decides, and the result is ROLE_UNKNOWN until it has
 * decided. Otherwise the resource parameter "cascades" decides.
 */
enum role zones_node_role(
    const struct agent_observer *observer, struct moment deadline);

/*
 * Like zones_node_role(), but falls back on the resource parameter "cascades"
 * instead of returning ROLE_UNKNOWN.
 */
enum role zones_start_role(
    const struct agent_observer *observer, struct moment deadline);

#endif
