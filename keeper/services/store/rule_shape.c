/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/store/rule_shape.h"

#include "keeper/core/record/rule.h"

static bool
group_is_sound(const struct rule_group *group, uint32_t owner)
{
	if (group->k == 0 || group->k > group->nmembers ||
	    group->nmembers > RULE_MEMBERS_MAX)
		return false;
	for (unsigned i = 0; i < group->nmembers; i++) {
		const struct member *member = &group->members[i];

		if (member->node == 0 || member->node == owner ||
		    member->incarnation.id == 0)
			return false;
		if (i > 0 && member->node <= group->members[i - 1].node)
			return false;
	}
	return true;
}

bool
rule_is_sound(const struct rule *rule)
{
	if (rule->owner.node == 0 || rule->owner.incarnation.id == 0 ||
	    rule->ngroups > RULE_GROUPS_MAX)
		return false;
	for (unsigned i = 0; i < rule->ngroups; i++)
		if (!group_is_sound(&rule->groups[i], rule->owner.node))
			return false;
	return true;
}
