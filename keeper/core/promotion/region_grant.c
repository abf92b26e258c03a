/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/core/promotion/region_grant.h"

#include "keeper/core/promotion/decide_promotion.h"
#include "keeper/core/region/region_state.h"
#include "keeper/database.h"
#include "keeper/services/database/database_list.h"

void
region_grant_facts(const struct database *database, struct moment now,
    struct promotion_facts *facts)
{
	struct region_facts region = region_state_facts(database, now);

	facts->gate = decide_region_gate(&region);
	facts->offer = (struct position){ region.other.offer_term,
		region.other.offer_lsn };
}

void
region_grant_begin(const struct database *database, bool is_forced,
    uint64_t term_seen, struct moment now, struct record *next)
{
	struct region_facts region = region_state_facts(database, now);
	struct member heir = database_data(database);
	uint64_t turn = region.other.turn;

	if (decide_region_renews(&region))
		region_lead(
		    next, decide_region_forced_turn(&region, term_seen), &heir);
	if (region.own.stance == REGION_LEADS)
		return;
	/*
	 * If the resource parameter "regions" was removed, the cluster keeps
	 * its turn, the number that orders the regions' periods with the
	 * primary. So it does not displace the other cluster if the two are
	 * paired again.
	 */
	if (!region_state_is_on(database))
		turn = region.own.turn;
	else if (is_forced)
		turn = decide_region_forced_turn(&region, term_seen);
	region_lead(next, turn, &heir);
}

bool
region_grant_offer(const struct database *database,
    const struct promotion_facts *facts, struct moment now, struct record *next)
{
	struct region_facts region = region_state_facts(database, now);
	struct region offer = { REGION_LEADS };

	for (unsigned i = 0; i < facts->ncandidates; i++)
		if (facts->candidates[i].data.node == database->self &&
		    !facts->candidates[i].is_primary)
			offer = decide_region_offer(
			    &region, &facts->candidates[i].position);
	if (offer.stance == REGION_LEADS ||
	    !region_state_primary_has_stopped(database, now))
		return false;
	offer.leader = database->self;
	region_follow(next, &offer);
	return true;
}
