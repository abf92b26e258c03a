/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region_run.h - carries out decide_region.h: changes the record, chooses the
 * leader, and runs the administrator's commands.
 *
 * A planned switch is a promotion whose grant goes to the other region. All
 * nodes remove their scores, so that Pacemaker demotes the primary. One node
 * then proves, as a candidate does, that it has all acknowledged commits, and
 * records that the other region may lead, instead of promoting itself. Until
 * then the switch can fail, and this region promotes a node again.
 */
#ifndef KEEPER_FEATURES_REGION_REGION_RUN_H
#define KEEPER_FEATURES_REGION_REGION_RUN_H

#include "lib/moment.h"
#include "lib/why.h"
#include "protocol/request.h"

struct database;

void region_run_tick(struct database *database, struct moment now);

/* Returns false and the reason if the command is refused. */
bool region_run_request(struct database *database,
    const struct request *request, struct moment now, struct why *why);

/* Handles the request for a planned switch, which all keepers receive. A for_ms
 * of 0 withdraws the request. */
void region_run_on_switch(
    struct database *database, int64_t for_ms, struct moment now);

/* True if this node must have no promotion score. */
bool region_run_bars(const struct database *database, struct moment now);

#endif
