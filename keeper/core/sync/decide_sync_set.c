/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/core/sync/decide_sync_set.h"

#include <stddef.h>
#include <string.h>

#include "keeper/services/group/wal_progress.h"
#include "lib/why.h"

static unsigned
smaller(unsigned a, unsigned b)
{
	return a < b ? a : b;
}

static unsigned
larger(unsigned a, unsigned b)
{
	return a > b ? a : b;
}

static bool
is_of_zone(const struct sync_standby *standby, const struct sync_target *target)
{
	return target->zone == 0 || target->zone == standby->zone;
}

/* Returns true if this standby can acknowledge commits. The incarnation of its
 * data must be known, because rules refer to it. */
static bool
can_acknowledge(const struct sync_standby *standby)
{
	return standby->streaming && standby->in_view && !standby->excluded &&
	       !standby->building && standby->data.incarnation.id != 0;
}

/*
 * True if this standby is synchronous in the record already, and was not
 * rebuilt since.
 */
static bool
is_present(const struct sync_facts *facts, const struct sync_standby *standby)
{
	if (facts->present == NULL)
		return false;
	for (unsigned g = 0; g < facts->present->ngroups; g++) {
		const struct member *member = rule_group_find(
		    &facts->present->groups[g], standby->data.node);

		if (member != NULL && rule_same_data(member, &standby->data))
			return true;
	}
	return false;
}

static bool
is_fit(const struct sync_facts *facts, const struct sync_standby *standby)
{
	return can_acknowledge(standby) && !standby->delayed &&
	       !standby->defective &&
	       (standby->is_near || is_present(facts, standby));
}

/*
 * Returns how many members the group needs, so that each commit is on as many
 * standbys as the configuration requires.
 */
static unsigned
count_needed(const struct sync_facts *facts, const struct sync_target *target)
{
	return smaller(target->wanted,
	    larger(target->acks, larger(target->least, facts->least)));
}

/*
 * True if the target's zone has enough other standbys whose replay would end
 * much sooner than this standby's. The replay time of a standby outside the
 * rule is multiplied by 1.5, so that a standby near the limit does not keep
 * leaving and rejoining the rule.
 */
static bool
is_outpaced(const struct sync_facts *facts, const struct sync_target *target,
    const struct sync_standby *standby)
{
	int64_t ms = is_present(facts, standby) ? standby->replay_ms
						: standby->replay_ms * 3 / 2;
	unsigned nquicker = 0;

	for (unsigned i = 0; i < facts->nstandbys; i++) {
		const struct sync_standby *other = &facts->standbys[i];

		nquicker += is_of_zone(other, target) && is_fit(facts, other) &&
			    wal_replay_is_much_longer(ms, other->replay_ms);
	}
	return nquicker > 0 && nquicker >= count_needed(facts, target);
}

/*
 * Standbys that are synchronous already are chosen first, to avoid unnecessary
 * changes.
 */
static bool
stays_member(const struct sync_facts *facts, const struct sync_standby *standby)
{
	return is_fit(facts, standby) && is_present(facts, standby);
}

static bool
should_be_added(
    const struct sync_facts *facts, const struct sync_standby *standby)
{
	return is_fit(facts, standby) && !is_present(facts, standby);
}

/*
 * A standby that could not serve as primary still stores commits. It is used if
 * the group would otherwise be too small.
 */
static bool
is_needed_though_defective(
    const struct sync_facts *facts, const struct sync_standby *standby)
{
	return can_acknowledge(standby) && standby->defective &&
	       !standby->delayed &&
	       (standby->is_near || is_present(facts, standby));
}

/*
 * A standby with recovery_min_apply_delay is used only if writes would stop
 * otherwise.
 */
static bool
is_needed_though_late(
    const struct sync_facts *facts, const struct sync_standby *standby)
{
	return can_acknowledge(standby) && standby->delayed &&
	       (standby->is_near || is_present(facts, standby));
}

/*
 * True if this standby may be named in the first rule of a new primary although
 * it does not stream, or is even offline. A new primary has no streaming
 * standbys yet, but its rule must have the configured minimum of members.
 */
static bool
is_waited_for(
    const struct sync_facts *facts, const struct sync_standby *standby)
{
	return facts->present == NULL && !standby->excluded &&
	       standby->data.incarnation.id != 0;
}

/*
 * Like is_waited_for(), but without standbys that are being rebuilt. Those
 * return with a new incarnation of their data, which the rule would not name.
 */
static bool
will_come_back(
    const struct sync_facts *facts, const struct sync_standby *standby)
{
	return is_waited_for(facts, standby) && !standby->building;
}

static void
add_all(const struct sync_facts *facts, const struct sync_target *target,
    bool (*fits)(
	const struct sync_facts *facts, const struct sync_standby *standby),
    unsigned up_to, struct rule_group *group)
{
	for (unsigned i = 0; i < facts->nstandbys; i++) {
		const struct sync_standby *standby = &facts->standbys[i];

		if (group->nmembers < up_to && is_of_zone(standby, target) &&
		    standby->data.node != facts->primary.node &&
		    fits(facts, standby) &&
		    !is_outpaced(facts, target, standby))
			rule_group_add(group, standby->data);
	}
}

/*
 * Chooses the group's members, the most suitable first. Returns false if there
 * are fewer than target->least; the present rule then stays.
 */
static bool
choose_group(const struct sync_facts *facts, const struct sync_target *target,
    struct rule_group *ret_group)
{
	memset(ret_group, 0, sizeof(*ret_group));
	add_all(facts, target, stays_member, target->wanted, ret_group);
	add_all(facts, target, should_be_added, target->wanted, ret_group);
	add_all(facts, target, is_needed_though_defective,
	    count_needed(facts, target), ret_group);
	add_all(facts, target, is_needed_though_late, target->least, ret_group);
	add_all(facts, target, will_come_back, target->least, ret_group);
	add_all(facts, target, is_waited_for, target->least, ret_group);
	ret_group->k = smaller(target->acks, ret_group->nmembers);
	return ret_group->nmembers >= target->least;
}

static bool
is_in_old_not_new(const struct rule *old, const struct rule *new, uint32_t node)
{
	return old != NULL && rule_names(old, node) && !rule_names(new, node);
}

static const char *
removal_text(const struct sync_standby *standby)
{
	if (!standby->streaming)
		return "does not stream";
	if (!can_acknowledge(standby))
		return "cannot acknowledge commits";
	if (standby->replay_ms > 0)
		return "replays late";
	return standby->defective ? "could not serve"
				  : "is not needed any more";
}

/*
 * Sets why to a sentence about the first standby that is added or removed. If
 * there is none, only the number of acknowledgements or the grouping has
 * changed.
 */
static void
explain_change(const struct sync_facts *facts, const struct rule *rule,
    const char *(*name)(uint32_t node), struct why *why)
{
	for (unsigned i = 0; i < facts->nstandbys; i++) {
		const struct sync_standby *standby = &facts->standbys[i];
		uint32_t node = standby->data.node;

		if (is_in_old_not_new(facts->present, rule, node)) {
			why_set(why, "%s is no longer synchronous: it %s",
			    name(node), removal_text(standby));
			return;
		}
		if (rule_names(rule, node) &&
		    (facts->present == NULL ||
			!rule_names(facts->present, node))) {
			why_set(why,
			    "%s is now synchronous: it streams and is close behind",
			    name(node));
			return;
		}
	}
	why_set(why,
	    "which standbys must acknowledge commits, or how many, changes");
}

/* True if the new rule lacks members of the present one. */
static bool
removes_members(const struct sync_facts *facts, const struct rule *rule)
{
	const struct rule *present = facts->present;

	for (unsigned g = 0; present != NULL && g < present->ngroups; g++)
		for (unsigned i = 0; i < present->groups[g].nmembers; i++)
			if (!rule_names(
				rule, present->groups[g].members[i].node))
				return true;
	return false;
}

/*
 * Adds one group to the rule for each target, except for a group that would
 * require no acknowledgement. Returns false if a target has too few standbys.
 */
static bool
choose_groups(const struct sync_facts *facts, struct rule *rule)
{
	for (unsigned i = 0; i < facts->ntargets; i++) {
		struct rule_group *group = &rule->groups[rule->ngroups];

		if (!choose_group(facts, &facts->targets[i], group))
			return false;
		if (group->k > 0)
			rule->ngroups++;
		else
			memset(group, 0, sizeof(*group));
	}
	return true;
}

static unsigned
count_members(const struct rule *rule)
{
	unsigned n = 0;

	for (unsigned i = 0; i < rule->ngroups; i++)
		n += rule->groups[i].nmembers;
	return n;
}

/*
 * Fallback for a new primary whose zones yield too few standbys: chooses one
 * group from all zones.
 */
static bool
choose_from_any_zone(const struct sync_facts *facts, struct rule *rule)
{
	struct sync_target any = { 0, facts->least, facts->least,
		facts->least };

	memset(rule->groups, 0, sizeof(rule->groups));
	rule->ngroups = 1;
	return facts->present == NULL &&
	       choose_group(facts, &any, &rule->groups[0]);
}

bool
decide_sync_set(const struct sync_facts *facts,
    const char *(*name)(uint32_t node), struct rule *ret_rule, struct why *why)
{
	struct rule rule;

	memset(&rule, 0, sizeof(rule));
	rule.owner = facts->primary;
	if (!choose_groups(facts, &rule) ||
	    (count_members(&rule) < facts->least &&
		!choose_from_any_zone(facts, &rule)))
		return why_fail(
		    why, "too few standbys stream: writes wait for more");
	if (facts->present != NULL && rule_equal(facts->present, &rule))
		return false;
	if (!facts->may_drop && removes_members(facts, &rule))
		return why_fail(why,
		    "this node is alone and may not continue alone yet: writes wait");
	*ret_rule = rule;
	explain_change(facts, &rule, name, why);
	return true;
}
