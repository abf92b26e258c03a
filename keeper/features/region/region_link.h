/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region_link.h - exchanges notices with the other region, by a database worker
 * of its own, so that a slow link delays no failover.
 *
 * It posts this region's notice on this node's server, and reads the other
 * one's from one server there: from the head, if that answers.
 *
 * A region that waits for its confirmation must also hear a region in which no
 * server runs. So a keeper without a server posts on the waiting region's
 * server, as a guest, and the keeper there looks for guests after it has tried
 * all other hosts.
 */
#ifndef KEEPER_FEATURES_REGION_REGION_LINK_H
#define KEEPER_FEATURES_REGION_REGION_LINK_H

#include "lib/moment.h"

struct database;

void region_link_tick(struct database *database, struct moment now);
void region_link_stop(struct database *database);

#endif
