/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/pacemaker/decide_attribute_update.h"

static bool
was_lost_lately(const struct attribute_update_facts *facts)
{
	return facts->had_primary &&
	       facts->since_primary_ms < ATTRIBUTE_FAILOVER_MS;
}

/* The primary was lost recently, and Pacemaker's failover is running. */
static bool
is_failover(const struct attribute_update_facts *facts)
{
	return !facts->has_primary && was_lost_lately(facts);
}

bool
decide_attribute_update(const struct attribute_update_facts *facts)
{
	return facts->since_change_ms >= ATTRIBUTE_SETTLED_MS &&
	       !is_failover(facts) && !facts->is_relearning &&
	       !facts->awaits_demote &&
	       !(facts->has_primary && facts->reload_may_follow);
}

/* Returns true if another node is being promoted after the loss of the primary.
 * A grant that does not produce a primary soon is ignored. */
static bool
is_chosen(const struct attribute_update_facts *facts)
{
	return facts->another_has_grant && was_lost_lately(facts);
}

bool
decide_attribute_update_is_outbid(enum score score, int published)
{
	return score == SCORE_PRIMARY && published < SCORE_READY;
}

/* Pacemaker has chosen this node, and the score that it has keeps that choice.
 */
static bool
confirms_choice(
    const struct attribute_update_facts *facts, enum score score, int published)
{
	return score == SCORE_PRIMARY && published >= SCORE_READY &&
	       facts->had_grant &&
	       facts->since_grant_ms < ATTRIBUTE_FAILOVER_MS &&
	       !facts->has_promoted_itself && !facts->awaits_demote;
}

bool
decide_attribute_update_score(
    const struct attribute_update_facts *facts, enum score score, int published)
{
	if (facts->is_relearning && score != SCORE_NONE)
		return false;
	if (confirms_choice(facts, score, published))
		return facts->since_grant_ms >= ATTRIBUTE_ADDRESS_MS;
	if (score == SCORE_WANTED || published >= SCORE_PRIMARY ||
	    decide_attribute_update_is_outbid(score, published))
		return true;
	return (!facts->has_primary || facts->has_promoted_itself) &&
	       !is_chosen(facts);
}
