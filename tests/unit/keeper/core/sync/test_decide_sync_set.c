/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/core/sync/decide_sync_set.h"

#include <stdlib.h>
#include <string.h>

#include "keeper/core/record/rule.h"
#include "lib/why.h"
#include "tests/unit/check.h"

static const char *
name(uint32_t node)
{
	static const char *const names[] = { "nobody", "n1", "n2", "n3", "n4",
		"n5" };

	return names[node];
}

static struct sync_standby
good(uint32_t node, unsigned zone)
{
	return (struct sync_standby){ .data = { node, { node } },
		.zone = zone,
		.in_view = true,
		.streaming = true,
		.is_near = true };
}

/* n1 is primary, two good standbys, one of both must acknowledge. */
static struct sync_facts
a_trio(void)
{
	return (struct sync_facts){ .primary = { 1, { 1 } },
		.may_drop = true,
		.ntargets = 1,
		.targets = { { .wanted = 2, .acks = 1, .least = 1 } },
		.nstandbys = 2,
		.standbys = { good(2, 1), good(3, 1) } };
}

static struct rule present;

/* The rule that follows from the facts is in force from now on. */
static bool
decide(struct sync_facts *facts, struct why *why)
{
	struct rule rule;

	if (!decide_sync_set(facts, name, &rule, why))
		return false;
	CHECK(rule_is_sound(&rule));
	present = rule;
	facts->present = &present;
	return true;
}

static void
near_standbys_are_added_and_then_all_is_well(void)
{
	struct sync_facts facts = a_trio();
	struct why why;

	CHECK(decide(&facts, &why));
	CHECK_STR(
	    why.text, "n2 is now synchronous: it streams and is close behind");
	CHECK(IS_EQ(present.ngroups, 1) && IS_EQ(present.groups[0].k, 1) &&
	      IS_EQ(present.groups[0].nmembers, 2));
	CHECK(!decide(&facts, &why));
}

static void
a_standby_that_does_not_stream_is_dropped(void)
{
	struct sync_facts facts = a_trio();
	struct why why;

	decide(&facts, &why);
	facts.standbys[1].streaming = false;
	CHECK(decide(&facts, &why));
	CHECK_STR(why.text, "n3 is no longer synchronous: it does not stream");
	CHECK(IS_EQ(present.groups[0].nmembers, 1) && rule_names(&present, 2));
}

static void
a_lagging_standby_stays_in_the_set_but_is_not_added(void)
{
	struct sync_facts facts = a_trio();
	struct why why;

	decide(&facts, &why);
	facts.standbys[1].is_near = false;
	CHECK(!decide(&facts, &why));
	facts.standbys[1].streaming = false;
	CHECK(decide(&facts, &why));
	facts.standbys[1].streaming = true;
	CHECK(!decide(&facts, &why));
	facts.standbys[1].is_near = true;
	CHECK(decide(&facts, &why));
}

static void
below_the_least_writes_rather_stop(void)
{
	struct sync_facts facts = a_trio();
	struct why why;

	decide(&facts, &why);
	facts.standbys[0].streaming = facts.standbys[1].streaming = false;
	CHECK(!decide(&facts, &why));
	CHECK_STR(why.text, "too few standbys stream: writes wait for more");
	facts.targets[0].least = 0;
	CHECK(decide(&facts, &why));
	CHECK_EQ(present.ngroups, 0);
}

static void
fewer_than_wanted_acknowledge_down_to_the_least(void)
{
	struct sync_facts facts = a_trio();
	struct why why;

	facts.targets[0].acks = 2;
	CHECK(decide(&facts, &why) && IS_EQ(present.groups[0].k, 2));
	facts.standbys[0].in_view = false;
	CHECK(decide(&facts, &why) && IS_EQ(present.groups[0].k, 1));
	facts.targets[0].least = 2;
	facts.standbys[0].in_view = true;
	CHECK(decide(&facts, &why) && IS_EQ(present.groups[0].k, 2));
	facts.standbys[0].in_view = false;
	CHECK(!decide(&facts, &why));
}

static void
alone_nobody_is_dropped(void)
{
	struct sync_facts facts = a_trio();
	struct why why;

	decide(&facts, &why);
	facts.may_drop = false;
	facts.standbys[0].streaming = false;
	CHECK(!decide(&facts, &why));
	CHECK_STR(why.text,
	    "this node is alone and may not continue alone yet: writes wait");
}

/* A node whose last report has no database is missing from the standbys. */
static void
alone_a_member_without_facts_is_not_dropped(void)
{
	struct sync_facts facts = a_trio();
	struct why why;

	CHECK(decide(&facts, &why) && rule_names(&present, 3));
	facts.may_drop = false;
	facts.nstandbys = 1;
	CHECK(!decide(&facts, &why));
	facts.nstandbys = 0;
	facts.targets[0].least = 0;
	CHECK(!decide(&facts, &why));
	facts.may_drop = true;
	CHECK(decide(&facts, &why) && IS_EQ(present.ngroups, 0));
}

static void
no_cascade_no_build_no_unknown_data(void)
{
	struct sync_facts facts = a_trio();
	struct why why;

	facts.standbys[0].excluded = true;
	facts.standbys[1].building = true;
	facts.targets[0].least = 0;
	CHECK(decide(&facts, &why) && IS_EQ(present.ngroups, 0));
	facts.standbys[1].building = false;
	facts.standbys[1].data.incarnation.id = 0;
	CHECK(!decide(&facts, &why));
}

static void
data_built_anew_is_another_member(void)
{
	struct sync_facts facts = a_trio();
	struct why why;

	decide(&facts, &why);
	facts.standbys[1].data.incarnation.id = 33;
	CHECK(decide(&facts, &why));
	CHECK_EQ(rule_group_find(&present.groups[0], 3)->incarnation.id, 33);
}

static void
every_zone_that_counts_holds_a_copy(void)
{
	struct sync_facts facts = a_trio();
	struct why why;

	facts.ntargets = 2;
	facts.targets[0].zone = 1;
	facts.targets[1] = facts.targets[0];
	facts.targets[1].zone = 2;
	facts.nstandbys = 4;
	facts.standbys[2] = good(4, 2);
	facts.standbys[3] = good(5, 2);
	CHECK(decide(&facts, &why) && IS_EQ(present.ngroups, 2));
	CHECK(rule_group_find(&present.groups[1], 5) != NULL &&
	      rule_group_find(&present.groups[0], 5) == NULL);
	facts.standbys[2].streaming = facts.standbys[3].streaming = false;
	CHECK(!decide(&facts, &why));
	facts.targets[1].least = 0;
	CHECK(decide(&facts, &why) && IS_EQ(present.ngroups, 1));
}

static void
a_zone_that_is_lost_is_done_without_down_to_the_least_of_all(void)
{
	struct sync_facts facts = a_trio();
	struct why why;

	facts.ntargets = 2;
	facts.least = 1;
	facts.targets[0] =
	    (struct sync_target){ .zone = 1, .wanted = 1, .acks = 1 };
	facts.targets[1] =
	    (struct sync_target){ .zone = 2, .wanted = 1, .acks = 1 };
	facts.nstandbys = 3;
	facts.standbys[2] = good(4, 2);
	CHECK(decide(&facts, &why) && IS_EQ(present.ngroups, 2));
	facts.standbys[2].streaming = false;
	CHECK(decide(&facts, &why) && IS_EQ(present.ngroups, 1));
	facts.standbys[0].streaming = facts.standbys[1].streaming = false;
	CHECK(!decide(&facts, &why) && IS_EQ(present.ngroups, 1));
}

static void
a_new_primary_without_reports_of_a_zone_waits_for_any_standby(void)
{
	struct sync_facts facts = a_trio();
	struct why why;

	facts.least = 1;
	facts.targets[0] =
	    (struct sync_target){ .zone = 3, .wanted = 1, .acks = 1 };
	CHECK(decide(&facts, &why) && IS_EQ(present.ngroups, 1));
	CHECK(IS_EQ(present.groups[0].k, 1) &&
	      IS_EQ(present.groups[0].nmembers, 1));
}

static void
a_new_primary_waits_for_those_who_are_away(void)
{
	struct sync_facts facts = a_trio();
	struct why why;

	facts.standbys[0].streaming = facts.standbys[1].streaming = false;
	CHECK(decide(&facts, &why));
	CHECK(IS_EQ(present.groups[0].k, 1) &&
	      IS_EQ(present.groups[0].nmembers, 1));
}

/* What is built anew is other data: a rule that names the old is never met. */
static void
a_new_primary_waits_for_those_who_must_be_rebuilt_last_of_all(void)
{
	struct sync_facts facts = a_trio();
	struct why why;

	facts.standbys[0].streaming = facts.standbys[1].streaming = false;
	facts.standbys[0].building = true;
	CHECK(decide(&facts, &why));
	CHECK(IS_EQ(present.groups[0].nmembers, 1) && rule_names(&present, 3));
	facts.present = NULL;
	facts.standbys[1].building = true;
	CHECK(decide(&facts, &why));
	CHECK(IS_EQ(present.groups[0].nmembers, 1) && rule_names(&present, 2));
	facts.present = NULL;
	facts.targets[0].least = facts.targets[0].acks = 2;
	CHECK(decide(&facts, &why));
	CHECK_EQ(present.groups[0].nmembers, 2);
}

static void
who_replays_late_is_waited_for_only_where_writes_would_stop(void)
{
	struct sync_facts facts = a_trio();
	struct why why;

	facts.standbys[0].delayed = true;
	CHECK(decide(&facts, &why));
	CHECK(IS_EQ(present.groups[0].nmembers, 1) && rule_names(&present, 3));
	facts.standbys[1].streaming = false;
	CHECK(decide(&facts, &why));
	CHECK(IS_EQ(present.groups[0].nmembers, 1) && rule_names(&present, 2));
	CHECK(!decide(&facts, &why));
	facts.standbys[1].streaming = true;
	CHECK(decide(&facts, &why));
	CHECK(IS_EQ(present.groups[0].nmembers, 1) && rule_names(&present, 3));
}

static void
a_defective_standby_counts_only_where_a_disk_would_be_lost(void)
{
	struct sync_facts facts = a_trio();
	struct why why;

	decide(&facts, &why);
	facts.standbys[0].defective = true;
	CHECK(decide(&facts, &why) && !rule_names(&present, 2));
	CHECK_STR(why.text, "n2 is no longer synchronous: it could not serve");
	facts.targets[0].acks = 2;
	CHECK(decide(&facts, &why) && IS_EQ(present.groups[0].k, 2));
	/* A pair, which may also commit alone. */
	facts.nstandbys = 1;
	facts.targets[0] = (struct sync_target){ .wanted = 1, .acks = 1 };
	CHECK(decide(&facts, &why) && rule_names(&present, 2));
}

static void
a_much_slower_standby_leaves_and_returns_below_a_lower_limit(void)
{
	struct sync_facts facts = a_trio();
	struct why why;

	CHECK(decide(&facts, &why));
	facts.standbys[0].replay_ms = 19000;
	facts.standbys[1].replay_ms = 10000;
	CHECK(!decide(&facts, &why));
	facts.standbys[0].replay_ms = 21000;
	CHECK(decide(&facts, &why));
	CHECK_STR(why.text, "n2 is no longer synchronous: it replays late");
	facts.standbys[0].replay_ms = 19000;
	CHECK(!decide(&facts, &why));
	facts.standbys[0].replay_ms = 12000;
	CHECK(decide(&facts, &why) && rule_names(&present, 2));
}

static void
late_replay_never_lowers_the_number_of_copies(void)
{
	struct sync_facts facts = a_trio();
	struct why why;

	facts.standbys[0].replay_ms = 60000;
	facts.targets[0].acks = 2;
	CHECK(decide(&facts, &why) && IS_EQ(present.groups[0].k, 2));
	facts.targets[0] =
	    (struct sync_target){ .zone = 1, .wanted = 1, .acks = 1 };
	facts.standbys[1].zone = 2;
	CHECK(decide(&facts, &why) && rule_names(&present, 2));
}

CHECK_CASES(a_much_slower_standby_leaves_and_returns_below_a_lower_limit,
    late_replay_never_lowers_the_number_of_copies,
    a_defective_standby_counts_only_where_a_disk_would_be_lost,
    near_standbys_are_added_and_then_all_is_well,
    a_standby_that_does_not_stream_is_dropped,
    a_lagging_standby_stays_in_the_set_but_is_not_added,
    below_the_least_writes_rather_stop,
    fewer_than_wanted_acknowledge_down_to_the_least, alone_nobody_is_dropped,
    alone_a_member_without_facts_is_not_dropped,
    no_cascade_no_build_no_unknown_data, data_built_anew_is_another_member,
    every_zone_that_counts_holds_a_copy,
    a_zone_that_is_lost_is_done_without_down_to_the_least_of_all,
    a_new_primary_without_reports_of_a_zone_waits_for_any_standby,
    a_new_primary_waits_for_those_who_are_away,
    a_new_primary_waits_for_those_who_must_be_rebuilt_last_of_all,
    who_replays_late_is_waited_for_only_where_writes_would_stop)
