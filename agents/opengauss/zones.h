/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * zones.h - the parameters zones, sync_zones and cascades, and what they mean
 * for this node. They are lists separated by commas or blanks. NULL is the same
 * as "".
 */
#ifndef AGENTS_OPENGAUSS_ZONES_H
#define AGENTS_OPENGAUSS_ZONES_H

#include <stdbool.h>

#include "gauss/db_state.h"
#include "lib/moment.h"

struct observer;
struct request_registration;
struct why;

/* Checks that no zone is listed twice, that all zones of sync_zones are in
 * zones, and that the numbers are valid. Returns false and sets *why
 * otherwise. */
bool zones_fit(const char *zones, const char *sync_zones, struct why *why);

/*
 * Finds a zone. *ret_number is its position in the list, from 1; *ret_city is
 * the position of the first zone in the same city, or 0 if it has no city.
 * Returns false if the zone is not listed.
 */
bool zones_find(const char *zones, const char *zone, unsigned *ret_number,
    unsigned *ret_city);

/* Adds each zone of sync_zones to the registration. */
void zones_add_sync_targets(
    const char *zones, const char *sync_zones, struct request_registration *of);

/* Returns true if the list has this token. */
bool zones_names(const char *list, const char *token);

/*
 * The following functions determine the node's zone, and whether its database
 * is a standby or a cascade standby.
 */

/*
 * Fills in the registration's members about zones and cascades. Reading the
 * node attribute needs a process, so it is read only once a minute, or if
 * must_refresh is set. *ret_complaint is set if the parameter zones does not
 * have the node's zone.
 */
void zones_describe_node(const struct observer *observer, const char *node,
    bool must_refresh, struct moment deadline, struct request_registration *of,
    struct why *ret_complaint);

/* Returns the role for this node's standby. With regions the keeper decides,
 * and the result is ROLE_UNKNOWN until it has. Otherwise the parameter cascades
 * does. */
enum role zones_node_role(
    const struct observer *observer, struct moment deadline);

/* The same, but the parameter cascades decides if the keeper has not. */
enum role zones_start_role(
    const struct observer *observer, struct moment deadline);

#endif
