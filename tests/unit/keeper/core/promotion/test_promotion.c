/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The tables of promotion.c and rule_change.c, walked. */
#include "keeper/core/promotion/promotion.h"

#include <stdbool.h>
#include <stddef.h>
#include <string.h>

#include "keeper/core/sync/rule_change.h"
#include "tests/unit/check.h"

static enum promotion_effect
go(enum promotion_step *step, enum promotion_event on)
{
	const struct promotion_row *row = promotion_find(*step, on);

	if (row == NULL)
		return PROMOTION_NOTHING;
	*step = row->to;
	return row->effect;
}

static void
a_promotion_goes_its_way_in_order(void)
{
	enum promotion_step step = PROMOTION_IDLE;

	CHECK_EQ(go(&step, PROMOTION_ASKED), PROMOTION_REFUSE);
	CHECK_EQ(go(&step, PROMOTION_MAY), PROMOTION_RECORD);
	CHECK_EQ(go(&step, PROMOTION_RECORDED), PROMOTION_LEASE);
	CHECK_EQ(go(&step, PROMOTION_LEASED), PROMOTION_PROMOTE);
	CHECK_EQ(go(&step, PROMOTION_IS_PRIMARY), PROMOTION_VERIFY);
	CHECK_EQ(go(&step, PROMOTION_NEWEST), PROMOTION_HAND_ON);
	CHECK_EQ(step, PROMOTION_IDLE);
}

/* Until the database is told, a cut or a stop just ends it; then it is undone.
 */
static void
a_stop_leaves_no_grant_behind(void)
{
	for (int s = PROMOTION_REFUSING; s <= PROMOTION_VERIFYING; s++) {
		enum promotion_step step = (enum promotion_step)s;
		enum promotion_effect effect = go(&step, PROMOTION_STOPPED);

		if (s < PROMOTION_PROMOTING) {
			CHECK_EQ(step, PROMOTION_IDLE);
			continue;
		}
		CHECK_EQ(effect, PROMOTION_WITHDRAW);
		CHECK_EQ(step, PROMOTION_WITHDRAWING);
		go(&step, PROMOTION_WITHDRAWN);
		CHECK_EQ(step, PROMOTION_IDLE);
	}
}

static void
without_a_view_no_database_is_promoted(void)
{
	for (int s = PROMOTION_REFUSING; s <= PROMOTION_LEASING; s++) {
		enum promotion_step step = (enum promotion_step)s;

		CHECK_EQ(go(&step, PROMOTION_CUT), PROMOTION_NOTHING);
		CHECK_EQ(step, PROMOTION_IDLE);
	}
}

static void
the_database_is_changed_only_after_the_record(void)
{
	for (int s = PROMOTION_IDLE; s <= PROMOTION_WITHDRAWING; s++)
		for (int on = PROMOTION_ASKED; on <= PROMOTION_WITHDRAWN;
		     on++) {
			const struct promotion_row *row = promotion_find(
			    (enum promotion_step)s, (enum promotion_event)on);

			if (row == NULL)
				continue;
			CHECK_GT(strlen(row->why), 10);
			CHECK_EQ(row->effect == PROMOTION_PROMOTE,
			    s == PROMOTION_LEASING && on == PROMOTION_LEASED);
			CHECK_EQ(row->effect == PROMOTION_LEASE,
			    on == PROMOTION_RECORDED);
		}
}

static void
a_rule_change_goes_its_way_in_order(void)
{
	static const struct {
		enum rule_change_event on;
		enum rule_change_effect effect;
	} way[] = {
		{ RULE_CHANGE_WANTED, RULE_CHANGE_RECORD_BOTH },
		{ RULE_CHANGE_RECORDED, RULE_CHANGE_SET_NAMES },
		{ RULE_CHANGE_NAMED, RULE_CHANGE_WATCH_FORCE },
		{ RULE_CHANGE_IN_FORCE, RULE_CHANGE_READ_BARRIER },
		{ RULE_CHANGE_PASSED, RULE_CHANGE_RECORD_NEW },
		{ RULE_CHANGE_RECORDED, RULE_CHANGE_NOTHING },
	};
	enum rule_change_step step = RULE_CHANGE_IDLE;

	for (size_t i = 0; i < sizeof(way) / sizeof(way[0]); i++) {
		const struct rule_change_row *row =
		    rule_change_find(step, way[i].on);

		CHECK(row != NULL && IS_EQ(row->effect, way[i].effect));
		step = row == NULL ? step : row->to;
	}
	CHECK_EQ(step, RULE_CHANGE_IDLE);
}

static void
a_commit_that_was_not_seen_to_wait_is_tried_again(void)
{
	const struct rule_change_row *row =
	    rule_change_find(RULE_CHANGE_ENFORCING, RULE_CHANGE_UNPROVEN);

	CHECK(row != NULL && IS_EQ(row->to, RULE_CHANGE_NAMING) &&
	      IS_EQ(row->effect, RULE_CHANGE_SET_NAMES));
}

/* The record alone tells where it was; so it may end anywhere. */
static void
a_rule_change_may_be_cut_short_anywhere(void)
{
	for (int s = RULE_CHANGE_RECORDING_BOTH; s <= RULE_CHANGE_RECORDING_NEW;
	     s++) {
		const struct rule_change_row *row =
		    rule_change_find((enum rule_change_step)s, RULE_CHANGE_CUT);

		CHECK(row != NULL && IS_EQ(row->to, RULE_CHANGE_IDLE) &&
		      IS_EQ(row->effect, RULE_CHANGE_NOTHING));
	}
	CHECK_EQ(rule_change_find(RULE_CHANGE_IDLE, RULE_CHANGE_FOUND)->effect,
	    RULE_CHANGE_SET_NAMES);
}

static bool
does(int step, enum rule_change_event on, enum rule_change_effect effect)
{
	const struct rule_change_row *row =
	    rule_change_find((enum rule_change_step)step, on);

	return row != NULL && IS_EQ(row->to, RULE_CHANGE_RECORDING_BOTH) &&
	       IS_EQ(row->effect, effect);
}

static void
what_is_waited_for_in_vain_is_not_waited_for_for_ever(void)
{
	for (int s = RULE_CHANGE_IDLE; s <= RULE_CHANGE_RECORDING_NEW; s++) {
		bool waits = s == RULE_CHANGE_NAMING ||
			     s == RULE_CHANGE_ENFORCING ||
			     s == RULE_CHANGE_WAITING;

		CHECK_EQ(does(s, RULE_CHANGE_DEADLOCKED,
			     RULE_CHANGE_RECORD_OWNER_ONLY),
		    waits);
		CHECK_EQ(does(s, RULE_CHANGE_WANTED, RULE_CHANGE_RECORD_BOTH),
		    waits || s == RULE_CHANGE_IDLE);
	}
}

static void
old_rules_go_only_past_the_barrier(void)
{
	for (int s = RULE_CHANGE_IDLE; s <= RULE_CHANGE_RECORDING_NEW; s++)
		for (int on = RULE_CHANGE_WANTED; on <= RULE_CHANGE_CUT; on++) {
			const struct rule_change_row *row =
			    rule_change_find((enum rule_change_step)s,
				(enum rule_change_event)on);

			if (row != NULL)
				CHECK_EQ(row->effect == RULE_CHANGE_RECORD_NEW,
				    on == RULE_CHANGE_PASSED);
		}
}

CHECK_CASES(a_promotion_goes_its_way_in_order, a_stop_leaves_no_grant_behind,
    without_a_view_no_database_is_promoted,
    the_database_is_changed_only_after_the_record,
    a_rule_change_goes_its_way_in_order,
    a_commit_that_was_not_seen_to_wait_is_tried_again,
    a_rule_change_may_be_cut_short_anywhere,
    what_is_waited_for_in_vain_is_not_waited_for_for_ever,
    old_rules_go_only_past_the_barrier)
