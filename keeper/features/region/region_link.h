/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region_link.h - exchanges notices with the other region, through a separate
 * database worker, so that a slow link delays no failover.
 *
 * The keeper posts this region's notice on this node's server, and reads the
 * other region's from one server there: if possible from its head, which is its
 * primary or leader.
 *
 * A region that waits for the confirmation that it leads must also get notices
 * from a region in which no server runs. So a keeper without a server posts its
 * notice on a server of the waiting region, as a "guest". The keeper of that
 * server looks for guests' notices after it has tried all hosts of the other
 * region.
 */
#ifndef KEEPER_FEATURES_REGION_REGION_LINK_H
#define KEEPER_FEATURES_REGION_REGION_LINK_H

#include "lib/moment.h"

struct database;

void region_link_tick(struct database *database, struct moment now);
void region_link_stop(struct database *database);

#endif
