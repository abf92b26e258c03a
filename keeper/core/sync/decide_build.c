/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/core/sync/decide_build.h"

#include <stddef.h>

#include "lib/why.h"

/*
 * True if `data` may be the data that a rule names. If its incarnation is
 * unknown, the same node is enough.
 */
static bool
may_be_same_data(const struct member *named, const struct member *data)
{
	return data->incarnation.id == 0 ? named->node == data->node
					 : rule_same_data(named, data);
}

static bool
counts_on(const struct rule *rule, const struct member *data)
{
	if (may_be_same_data(&rule->owner, data))
		return true;
	for (unsigned g = 0; g < rule->ngroups; g++) {
		const struct member *member =
		    rule_group_find(&rule->groups[g], data->node);

		if (member != NULL && may_be_same_data(member, data))
			return true;
	}
	return false;
}

/*
 * True if the source of the rebuild is the recorded primary and owns this rule.
 * The source has every commit of the rule, so the rebuild loses none. That does
 * not hold for rules of earlier primaries: a failover would still need the
 * standby's old data to satisfy them.
 *
 * Waiting until no rule names the standby would not work: if it is the only
 * standby left, the primary cannot change its rule until that standby streams
 * again.
 */
static bool
is_from_its_owner(const struct build_facts *facts, const struct rule *rule)
{
	const struct rule *last = record_last_rule(facts->record);

	return rule_same_data(&last->owner, &facts->source) &&
	       rule_same_data(&rule->owner, &facts->source);
}

/* Returns the first rule that forbids the rebuild, or NULL. */
static const struct rule *
find_rule(const struct build_facts *facts)
{
	for (unsigned i = 0; i < facts->record->nrules; i++) {
		const struct rule *rule = &facts->record->rules[i];

		if (counts_on(rule, &facts->data) &&
		    !is_from_its_owner(facts, rule))
			return rule;
	}
	return NULL;
}

bool
decide_build(const struct build_facts *facts,
    const char *(*name)(uint32_t node), struct why *ret_why)
{
	const struct rule *rule;

	if (facts->record == NULL)
		return why_fail(ret_why, "%s", facts->why_no_record);
	if (facts->source.node == 0)
		return why_fail(ret_why, "there is no primary to copy from");
	if (facts->refusal == REFUSAL_STAYS)
		return why_fail(
		    ret_why, "another node's promotion needs its answer");
	rule = find_rule(facts);
	if (rule == NULL)
		return true;
	return why_fail(ret_why,
	    "its old data may have commits of %s: the rebuild waits until enough other standbys have them",
	    name(rule->owner.node));
}
