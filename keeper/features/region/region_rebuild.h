/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region_rebuild.h - determines for the agent whether and from which server
 * this node may be rebuilt, if there are two regions.
 */
#ifndef KEEPER_FEATURES_REGION_REGION_REBUILD_H
#define KEEPER_FEATURES_REGION_REGION_REBUILD_H

#include "keeper/api/request.h"
#include "keeper/core/promotion/decide_refusal.h"
#include "lib/moment.h"

struct database;

/* Adds the standby's role, and replaces the facts about a rebuild if the
 * primary is in the other region. */
void region_rebuild_fill_answer(const struct database *database,
    enum refusal_verdict refusal, struct moment now,
    struct answer_surroundings *around);

/* Returns the leader as the source of a cascade's rebuild, or "". */
void region_rebuild_source(
    const struct database *database, struct moment now, struct why *ret_source);

#endif
