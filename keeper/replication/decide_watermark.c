/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/decide_watermark.h"

static bool
has_replayed(const struct member *member, struct lsn position,
    const struct sender_fact senders[], unsigned nsenders)
{
	for (unsigned i = 0; i < nsenders; i++) {
		struct member data = { senders[i].node,
			senders[i].incarnation };

		if (rule_same_data(member, &data) &&
		    lsn_cmp(senders[i].replayed, position) >= 0)
			return true;
	}
	return false;
}

/* Returns the highest position that k members have replayed. */
static struct lsn
reached_by(const struct rule_group *group, const struct sender_fact senders[],
    unsigned nsenders)
{
	struct lsn best = { 0 };

	for (unsigned i = 0; i < nsenders; i++) {
		unsigned n = 0;

		for (unsigned m = 0; m < group->nmembers; m++)
			n += has_replayed(&group->members[m],
			    senders[i].replayed, senders, nsenders);
		if (n >= group->k && lsn_cmp(senders[i].replayed, best) > 0)
			best = senders[i].replayed;
	}
	return best;
}

struct lsn
decide_watermark(const struct rule *rule, struct lsn end,
    const struct sender_fact senders[], unsigned nsenders)
{
	for (unsigned g = 0; g < rule->ngroups; g++) {
		struct lsn reached =
		    reached_by(&rule->groups[g], senders, nsenders);

		if (lsn_cmp(reached, end) < 0)
			end = reached;
	}
	return end;
}
