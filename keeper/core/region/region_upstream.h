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

#include "keeper/services/group/report.h"
#include "lib/moment.h"

struct database;

/* The server's runs that got the last request of each kind. */
struct region_upstream {
	int64_t lifted_run, pinned_run;
	char pinned[REPORT_NAME_MAX]; /* the host that it was told to follow */
};

/* Connects a standby of a region that does not lead. Call this only if no
 * candidate depends on its refusal. Returns true if it has sent a request. */
bool region_upstream_connect(struct database *database, struct moment now);

/* Makes a cascade an ordinary standby if it has become the leader, or if its
 * region leads. The agent does the opposite, which needs a restart. */
void region_upstream_lift(struct database *database, struct moment now);

#endif
