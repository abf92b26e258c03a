/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region_upstream.h - the servers from which this node streams, if there are
 * two regions.
 *
 * replconninfo lists both regions, and openGauss takes the first server of the
 * right role that it finds. So the keeper names the upstream, except for the
 * leader, which finds the other region's primary by itself.
 */
#ifndef KEEPER_CORE_REGION_REGION_UPSTREAM_H
#define KEEPER_CORE_REGION_REGION_UPSTREAM_H

#include <stdbool.h>

#include "lib/moment.h"

struct database;

/* Connects a standby of a region that does not lead. Call this only if no
 * candidate depends on its refusal. Returns true if it has sent a request. */
bool region_upstream_connect(struct database *database, struct moment now);

/* Makes a cascade an ordinary standby if it has become the leader, or if its
 * region leads. The agent does the opposite, which needs a restart. */
void region_upstream_lift(struct database *database, struct moment now);

#endif
