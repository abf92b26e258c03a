/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * electors_update.h - updates the electors in the record when nodes are lost
 * for long or return: see decide_electors.h.
 */
#ifndef KEEPER_ELECTORS_UPDATE_H
#define KEEPER_ELECTORS_UPDATE_H

#include "cpg/partition.h"
#include "lib/moment.h"

struct database;

/* For each configured node, whether it is in the view and since when. */
struct attendance {
	unsigned n;
	struct {
		uint32_t node;
		bool is_here;
		struct moment since;
	} nodes[PARTITION_NODES_MAX];
};

/* may_change: no other operation needs the record. */
void electors_tick(struct database *database, struct attendance *attendance,
    bool may_change, struct moment now);

#endif
