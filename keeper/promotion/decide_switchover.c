/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/promotion/decide_switchover.h"

#include <stddef.h>

#include "lib/why.h"

static const char *
find_veto(const struct switchover_facts *facts)
{
	if (!facts->is_known)
		return "has no database of this name, or was never online";
	if (facts->is_primary)
		return "is already the primary";
	if (facts->is_under_way)
		return "has to wait: another promotion is under way";
	if (!facts->is_heard)
		return "does not answer: its keeper and its database must both run";
	if (facts->is_forced)
		return NULL;
	if (!facts->has_primary)
		return "cannot take over: there is no primary (Pacemaker promotes a node as soon as that is safe)";
	if (!facts->follows)
		return "does not stream from the primary";
	if (!facts->is_near)
		return "is too far behind the primary";
	return NULL;
}

bool
decide_switchover(const struct switchover_facts *facts,
    const char *(*name)(uint32_t node), struct why *ret_why)
{
	const char *sentence = find_veto(facts);
	struct promotion_verdict verdict;

	if (sentence != NULL) {
		why_set(ret_why, "%s %s", name(facts->world.node), sentence);
		return false;
	}
	if (!facts->is_forced && decide_defect_is_worse(facts->defect.kind,
				     facts->primarys_defect)) {
		decide_defect_why(
		    &facts->defect, name(facts->world.node), ret_why);
		return false;
	}
	verdict = decide_promotion(&facts->world);
	if (verdict.objection == PROMOTION_SAFE)
		return true;
	decide_promotion_why(&facts->world, &verdict, name, ret_why);
	return false;
}
