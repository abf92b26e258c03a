/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fencing/decide_address.h"

#include <stddef.h>
#include <string.h>

/*
 * Decides whether another node may still have the address. If its keeper is in
 * the process group, it reports its own addresses. Any other node may have the
 * address as long as it may have a lease.
 */
static enum address_verdict
of_other(const struct address_other *other)
{
	if (other->is_member)
		return other->holds ? ADDRESS_ELSEWHERE : ADDRESS_FREE;
	return other->is_fenced || other->left_ms == 0 ? ADDRESS_FREE
						       : ADDRESS_AWAITS_LEASE;
}

enum address_verdict
decide_address(
    const struct address_facts *facts, const struct address_other **ret_other)
{
	*ret_other = NULL;
	if (facts->is_fenced)
		return ADDRESS_FENCED_HERE;
	if (!facts->is_active)
		return ADDRESS_NO_VIEW;
	if (!facts->has_lease)
		return ADDRESS_NO_LEASE;
	/*
	 * This node is removing its addresses. That would also remove an
	 * address that is added now, or drop it from the keeper's list of
	 * addresses.
	 */
	if (facts->is_dropping)
		return ADDRESS_DROPPING;
	if (!facts->all_reported)
		return ADDRESS_NOT_REPORTED;
	for (unsigned i = 0; i < facts->nothers; i++) {
		enum address_verdict verdict = of_other(&facts->others[i]);

		if (verdict == ADDRESS_FREE)
			continue;
		*ret_other = &facts->others[i];
		return verdict;
	}
	return ADDRESS_FREE;
}

bool
decide_address_is_vacated(const struct address_facts *facts)
{
	const struct address_other *other;

	if (decide_address(facts, &other) != ADDRESS_FREE)
		return false;
	if (facts->was_ours)
		return true;
	for (unsigned i = 0; i < facts->nothers; i++)
		if (facts->others[i].holds && facts->others[i].is_fenced)
			return true;
	return false;
}

void
decide_address_why(enum address_verdict verdict,
    const struct address_other *other, struct why *ret_why)
{
	const char *name = other == NULL ? "another node" : other->name;

	switch (verdict) {
	case ADDRESS_FENCED_HERE:
		why_set(ret_why, "this node was fenced");
		break;
	case ADDRESS_NO_VIEW:
		why_set(ret_why, "the keepers here have no majority");
		break;
	case ADDRESS_NO_LEASE:
		why_set(ret_why, "this node has no lease");
		break;
	case ADDRESS_DROPPING:
		why_set(ret_why, "this node is just giving up its addresses");
		break;
	case ADDRESS_NOT_REPORTED:
		why_set(ret_why,
		    "not every keeper has said yet which addresses it has");
		break;
	case ADDRESS_ELSEWHERE:
		why_set(ret_why, "%s says that it has the address", name);
		break;
	case ADDRESS_AWAITS_LEASE:
		why_set(ret_why,
		    "%s may have the address, and a lease for another %.1f s",
		    name, other == NULL ? 0.0 : (double)other->left_ms / 1000);
		break;
	case ADDRESS_FREE:
		why_set(ret_why, "no other node can have the address");
		break;
	}
}

bool
decide_address_stays(
    const char *name, const struct address_database all[], unsigned n)
{
	bool is_one_paused = false, may_move = false;

	for (unsigned i = 0; i < n; i++) {
		if (strcmp(all[i].name, name) == 0)
			return all[i].is_paused;
		is_one_paused |= all[i].is_paused;
		may_move |= all[i].is_primary_here && !all[i].is_paused;
	}
	return is_one_paused && !may_move;
}
