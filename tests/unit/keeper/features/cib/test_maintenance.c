/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/cib/maintenance.h"

#include <string.h>

#include "tests/unit/check.h"

static const struct maintenance_facts quiet = {
	.seen = MAINTENANCE_OFF,
	.is_active = true,
	.next = PAUSE_STAYS,
	.primary = MAINTENANCE_PRIMARY_SAFE,
	.node = "n1",
};
static struct maintenance_facts facts;

static enum maintenance_verdict
decide(void)
{
	return decide_maintenance(&facts);
}

static const char *
why(void)
{
	static struct why said;

	decide_maintenance_why(&facts, &said);
	return said.text;
}

static void
pacemakers_maintenance_pauses_promotions_and_its_end_allows_them(void)
{
	facts = quiet;
	CHECK_EQ(decide(), MAINTENANCE_NOTHING);
	facts.seen = MAINTENANCE_ON;
	CHECK_EQ(decide(), MAINTENANCE_ORDERS);
	facts.is_ordered = true;
	CHECK_EQ(decide(), MAINTENANCE_NOTHING);
	facts.seen = MAINTENANCE_UNKNOWN;
	CHECK_EQ(decide(), MAINTENANCE_NOTHING);
	facts.seen = MAINTENANCE_OFF;
	CHECK_EQ(decide(), MAINTENANCE_WITHDRAWS);
}

static void
without_a_recorded_primary_there_is_nothing_to_pause(void)
{
	facts = quiet;
	facts.seen = MAINTENANCE_ON;
	facts.primary = MAINTENANCE_PRIMARY_NONE;
	CHECK_EQ(decide(), MAINTENANCE_NOTHING);
	CHECK_STR(why(), "");
}

static void
the_first_member_acts_and_the_others_after_a_while(void)
{
	facts = quiet;
	facts.seen = MAINTENANCE_ON;
	facts.nbefore = 1;
	CHECK_EQ(decide(), MAINTENANCE_NOTHING);
	facts.differs_ms = MAINTENANCE_TURN_MS;
	CHECK_EQ(decide(), MAINTENANCE_ORDERS);
}

static void
promotions_are_allowed_when_the_primary_has_a_lease_or_is_gone(void)
{
	facts = quiet;
	facts.next = PAUSE_ENDS;
	CHECK_EQ(decide(), MAINTENANCE_ADVANCES);
	facts.primary = MAINTENANCE_PRIMARY_UNSURE;
	CHECK_EQ(decide(), MAINTENANCE_NOTHING);
	facts.primary = MAINTENANCE_PRIMARY_JOINING;
	CHECK_EQ(decide(), MAINTENANCE_NOTHING);
	facts.primary = MAINTENANCE_PRIMARY_AWAY;
	CHECK_EQ(decide(), MAINTENANCE_NOTHING);
	facts.away_ms = MAINTENANCE_GONE_MS;
	CHECK_EQ(decide(), MAINTENANCE_ADVANCES);
	facts.primary = MAINTENANCE_PRIMARY_BESIDE;
	CHECK_EQ(decide(), MAINTENANCE_NOTHING);
	CHECK_STR(why(), "promotions stay paused, because n1 serves without "
			 "the cluster: type pcs cluster start n1");
	/* The other steps wait for nobody. */
	facts.next = PAUSE_FREES;
	CHECK_EQ(decide(), MAINTENANCE_ADVANCES);
}

static void
a_stop_is_warned_of_until_the_keepers_have_agreed(void)
{
	facts = quiet;
	facts.seen = MAINTENANCE_ON;
	facts.is_active = false;
	CHECK_EQ(decide(), MAINTENANCE_NOTHING);
	CHECK_STR(why(), "");
	facts.differs_ms = 5000;
	CHECK_STR(why(),
	    "Pacemaker is in maintenance, but the keepers have not agreed "
	    "on a pause: if the cluster is stopped on n1, its database is stopped");
	facts.is_ordered = true;
	facts.next = PAUSE_FREES;
	CHECK_STR(why(), "");
	facts.next = PAUSE_STAYS;
	CHECK_STR(why(), "Pacemaker is in maintenance: the database runs on "
			 "if the cluster is stopped");
}

CHECK_CASES(pacemakers_maintenance_pauses_promotions_and_its_end_allows_them,
    without_a_recorded_primary_there_is_nothing_to_pause,
    the_first_member_acts_and_the_others_after_a_while,
    promotions_are_allowed_when_the_primary_has_a_lease_or_is_gone,
    a_stop_is_warned_of_until_the_keepers_have_agreed)
