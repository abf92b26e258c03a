/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region_upstream.h - the servers from which this node streams and is rebuilt,
 * if there are two regions.
 *
 * replconninfo lists both regions, and openGauss takes the first server of the
 * right role that it finds. So the keeper names the upstream, except for the
 * leader, which finds the other region's primary by itself.
 */
#ifndef KEEPER_REGION_REGION_UPSTREAM_H
#define KEEPER_REGION_REGION_UPSTREAM_H

#include "keeper/api/request.h"
#include "keeper/replication/decide_refusal.h"
#include "lib/moment.h"

struct database;

/* Connects a standby of a region that does not lead. Call this only if no
 * candidate depends on its refusal. Returns true if it has sent a request. */
bool region_upstream_connect(struct database *database, struct moment now);

/* Makes a cascade an ordinary standby if it has become the leader, or if its
 * region leads. The agent does the opposite, which needs a restart. */
void region_upstream_lift(struct database *database, struct moment now);

/* Adds the standby's role, and replaces the facts about a rebuild if the
 * primary is in the other region. */
void region_upstream_fill_answer(const struct database *database,
    enum refusal_verdict refusal, struct moment now,
    struct answer_surroundings *around);

/* Returns the leader as the source of a cascade's rebuild, or "". */
void region_upstream_source(
    const struct database *database, struct moment now, struct why *ret_source);

#endif
