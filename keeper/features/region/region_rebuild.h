/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region_rebuild.h - determines for the agent whether and from which server
 * this node may be rebuilt, if there are two regions.
 */
#ifndef KEEPER_FEATURES_REGION_REGION_REBUILD_H
#define KEEPER_FEATURES_REGION_REGION_REBUILD_H

#include "keeper/core/promotion/decide_refusal.h"
#include "lib/moment.h"
#include "protocol/request.h"

struct database;

/* Adds to the agent's answer whether this node must run as a standby or a
 * cascaded standby. If the primary is in the other region, also replaces the
 * facts about a rebuild. */
void region_rebuild_fill_answer(const struct database *database,
    enum refusal_verdict refusal, struct moment now,
    struct answer_surroundings *around);

/* If this node is rebuilt from its region's leader, sets ret_source to the
 * leader's address as an option for gs_ctl; otherwise to "". */
void region_rebuild_source(
    const struct database *database, struct moment now, struct why *ret_source);

#endif
