/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/region/decide_region_trust.h"

#include <stddef.h>

bool
decide_region_trust_marks(const struct region_signing_facts *facts)
{
	return facts->verifies &&
	       (facts->peer_is_marked ||
		   (facts->all_verify && facts->others_verify));
}

bool
decide_region_trust_requires(const struct region_signing_facts *facts)
{
	return facts->is_marked || facts->peer_is_marked ||
	       decide_region_trust_marks(facts);
}

/* A notice can be read only by a node that its server trusts. So a region that
 * reads none must go first, or two regions that filter would wait for each
 * other. A region that does not filter never waits. */
const char *
decide_region_trust_admits(const struct region_filter_facts *facts)
{
	if (!facts->is_wanted)
		return NULL;
	if (facts->own != ACCESS_PROOF_FULL)
		return "this node's packet filter does not cover the regions";
	if (!facts->is_reported)
		return facts->has_asked ? NULL : "its notice was not read yet";
	if (facts->other == ACCESS_PROOF_WEAK)
		return "its packet filter is weaker";
	return facts->other == ACCESS_PROOF_FULL
		   ? NULL
		   : "not all its nodes have reported their packet filter";
}
