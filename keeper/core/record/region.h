/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region.h - this cluster's part in a pair of regions, as the record has it.
 *
 * The right to write passes between the regions in turns. A turn is a range of
 * terms, so openGauss itself rejects the primary of an earlier turn. One region
 * leads only in even turns and the other only in odd ones, except in turn 0,
 * in which every cluster begins.
 *
 * A cluster that leads has an ordinary record. Otherwise the other region is
 * the recorded primary and owns the only rule, which is empty. So the record
 * keeps its format, and no release promotes a node by itself.
 */
#ifndef KEEPER_CORE_RECORD_REGION_H
#define KEEPER_CORE_RECORD_REGION_H

#include "gauss/lsn.h"
#include "keeper/core/record/record.h"

#define REGION_TERMS 100000 /* of one turn */
/* openGauss stores a term in 31 bits. */
#define REGION_TURN_MAX (INT32_MAX / REGION_TERMS - 1)
/* The node id of the other region. The next three are those of its rule. */
#define REGION_NODE (UINT32_MAX - 3)

enum region_stance {
	REGION_LEADS,
	REGION_FOLLOWS,
	/* It was replaced while it led. Nothing is rebuilt. */
	REGION_HELD,
	/* It follows, and a node keeps a copy before it is rebuilt. */
	REGION_RETURNS,
};

struct region {
	enum region_stance stance;
	uint64_t turn;   /* in which it leads, or the other region may lead */
	uint32_t leader; /* streams from the other region; 0: none */
	/* After a planned switch, the other region may begin this turn if it
	 * has the WAL up to here. lsn 0: no offer. */
	uint64_t offer_term;
	struct lsn offer_lsn;
};

struct region region_of(const struct record *record);

/* Replaces primary and rules. The stance must not be REGION_LEADS. */
void region_follow(struct record *record, const struct region *region);

/* Begins a turn in which this cluster leads. If it followed, a rule says that
 * only the heir has the other region's commits, until the barrier is passed. */
void region_lead(
    struct record *record, uint64_t turn, const struct member *heir);

const char *region_stance_text(enum region_stance stance);

#endif
