/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/pacemaker/node_attributes.h"

#include "tests/unit/check.h"

static const struct attribute_update_facts calm = {
	.since_change_ms = 60000, .has_primary = true, .had_primary = true
};

static void
what_has_settled_is_shown(void)
{
	struct attribute_update_facts facts = calm;

	CHECK(decide_attribute_update(&facts));
	facts.since_change_ms = 1499;
	CHECK(!decide_attribute_update(&facts));
	facts.since_change_ms = 1500;
	CHECK(decide_attribute_update(&facts));
}

/* Seen with nine nodes: each standby's lag held up the fencing. */
static void
while_a_lost_primary_is_replaced_nothing_is_shown(void)
{
	struct attribute_update_facts facts = calm;

	facts.has_primary = false;
	facts.since_primary_ms = 1500;
	CHECK(!decide_attribute_update(&facts));
	facts.since_primary_ms = 9999;
	CHECK(!decide_attribute_update(&facts));
}

static void
why_nobody_is_promoted_is_shown_after_ten_seconds(void)
{
	struct attribute_update_facts facts = calm;

	facts.has_primary = false;
	facts.since_primary_ms = 10000;
	CHECK(decide_attribute_update(&facts));
}

static void
a_cluster_that_begins_has_lost_none(void)
{
	struct attribute_update_facts facts = calm;

	facts.has_primary = facts.had_primary = false;
	CHECK(decide_attribute_update(&facts));
}

/* Seen with a change of parameters: the address was restarted. */
static void
while_pacemaker_does_not_know_the_primary_s_role_nothing_is_shown(void)
{
	struct attribute_update_facts facts = calm;

	facts.is_relearning = true;
	CHECK(!decide_attribute_update(&facts));
}

static void
a_score_is_told_at_once_where_it_is_chosen_by(void)
{
	struct attribute_update_facts facts = calm;

	CHECK(!decide_attribute_update_score(&facts, SCORE_READY, SCORE_READY));
	CHECK(decide_attribute_update_score(&facts, SCORE_WANTED, SCORE_READY));
	CHECK(decide_attribute_update_score(&facts, SCORE_NONE, SCORE_PRIMARY));
	facts.has_primary = false;
	facts.since_primary_ms = 2500;
	CHECK(decide_attribute_update_score(&facts, SCORE_READY, SCORE_READY));
}

/* Seen: its log was behind another's when it was chosen, and that one's score
 * came later.  It was demoted as soon as it served. */
static void
a_new_primary_that_is_outbid_is_told_at_once(void)
{
	struct attribute_update_facts facts = calm;

	CHECK(decide_attribute_update_score(&facts, SCORE_PRIMARY, SCORE_NEXT));
	CHECK(
	    !decide_attribute_update_score(&facts, SCORE_PRIMARY, SCORE_READY));
	CHECK(decide_attribute_update_is_outbid(SCORE_PRIMARY, SCORE_NEXT));
	CHECK(!decide_attribute_update_is_outbid(SCORE_PRIMARY, SCORE_WANTED));
	CHECK(!decide_attribute_update_is_outbid(SCORE_NEXT, SCORE_SICK));
}

/* Seen with nine nodes: seven new scores while the new primary was promoted,
 * and its address waited until Pacemaker had computed anew, twice. */
static void
while_another_is_promoted_no_score_is_told(void)
{
	struct attribute_update_facts facts = calm;

	facts.has_primary = false;
	facts.since_primary_ms = 2500;
	facts.another_has_grant = true;
	CHECK(!decide_attribute_update_score(&facts, SCORE_NEXT, SCORE_READY));
	CHECK(decide_attribute_update_score(&facts, SCORE_WANTED, SCORE_READY));
	facts.since_primary_ms = 10000;
	CHECK(decide_attribute_update_score(&facts, SCORE_NEXT, SCORE_READY));
	facts.had_primary = false;
	facts.since_primary_ms = 0;
	CHECK(decide_attribute_update_score(&facts, SCORE_NEXT, SCORE_READY));
}

static void
a_server_that_promoted_itself_is_told_at_once(void)
{
	struct attribute_update_facts facts = calm;

	CHECK(
	    !decide_attribute_update_score(&facts, SCORE_PRIMARY, SCORE_READY));
	facts.has_promoted_itself = true;
	CHECK(
	    decide_attribute_update_score(&facts, SCORE_PRIMARY, SCORE_READY));
	facts.another_has_grant = true;
	CHECK(
	    !decide_attribute_update_score(&facts, SCORE_PRIMARY, SCORE_READY));
}

static void
while_a_role_is_learned_anew_only_a_lost_score_is_told(void)
{
	struct attribute_update_facts facts = calm;

	facts.is_relearning = true;
	CHECK(
	    !decide_attribute_update_score(&facts, SCORE_WANTED, SCORE_READY));
	CHECK(
	    !decide_attribute_update_score(&facts, SCORE_SICK, SCORE_PRIMARY));
	CHECK(decide_attribute_update_score(&facts, SCORE_NONE, SCORE_PRIMARY));
}

static void
a_changed_configuration_delays_only_what_can_wait(void)
{
	struct attribute_update_facts facts = calm;

	facts.reload_may_follow = true;
	CHECK(!decide_attribute_update(&facts));
	CHECK(decide_attribute_update_score(&facts, SCORE_WANTED, SCORE_READY));
	CHECK(decide_attribute_update_score(&facts, SCORE_NONE, SCORE_PRIMARY));
	facts.has_primary = facts.had_primary = false;
	CHECK(decide_attribute_update(&facts));
}

static void
a_switchover_is_not_disturbed_before_its_demote(void)
{
	struct attribute_update_facts facts = calm;

	facts.awaits_demote = true;
	CHECK(!decide_attribute_update(&facts));
	CHECK(decide_attribute_update_score(&facts, SCORE_WANTED, SCORE_READY));
	CHECK(decide_attribute_update_score(&facts, SCORE_NONE, SCORE_WANTED));
}

static void
the_score_of_a_promoted_node_waits_for_its_address(void)
{
	struct attribute_update_facts facts = calm;

	facts.has_primary = false;
	facts.had_grant = true;
	CHECK(
	    !decide_attribute_update_score(&facts, SCORE_PRIMARY, SCORE_READY));
	CHECK(decide_attribute_update_score(&facts, SCORE_PRIMARY, SCORE_NEXT));
	CHECK(decide_attribute_update_score(&facts, SCORE_NONE, SCORE_READY));
	facts.has_primary = true;
	facts.since_grant_ms = ATTRIBUTE_ADDRESS_MS - 1;
	CHECK(!decide_attribute_update_score(
	    &facts, SCORE_PRIMARY, SCORE_WANTED));
	facts.awaits_demote = true;
	CHECK(
	    decide_attribute_update_score(&facts, SCORE_PRIMARY, SCORE_WANTED));
	facts.awaits_demote = false;
	facts.since_grant_ms = ATTRIBUTE_ADDRESS_MS;
	CHECK(
	    decide_attribute_update_score(&facts, SCORE_PRIMARY, SCORE_READY));
}

CHECK_CASES(the_score_of_a_promoted_node_waits_for_its_address,
    a_switchover_is_not_disturbed_before_its_demote,
    a_changed_configuration_delays_only_what_can_wait,
    a_score_is_told_at_once_where_it_is_chosen_by,
    a_new_primary_that_is_outbid_is_told_at_once,
    while_another_is_promoted_no_score_is_told,
    a_server_that_promoted_itself_is_told_at_once,
    while_a_role_is_learned_anew_only_a_lost_score_is_told,
    what_has_settled_is_shown,
    while_a_lost_primary_is_replaced_nothing_is_shown,
    why_nobody_is_promoted_is_shown_after_ten_seconds,
    a_cluster_that_begins_has_lost_none,
    while_pacemaker_does_not_know_the_primary_s_role_nothing_is_shown)
