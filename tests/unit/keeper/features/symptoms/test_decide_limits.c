/* SPDX-License-Identifier: GPL-2.0-or-later */

#include "keeper/features/symptoms/own_defect.h"
#include "keeper/services/group/peers.h"
#include "tests/unit/check.h"

static struct peers peers;
static struct report own;
static struct defect defect;

static void
begin(uint32_t others_locks)
{
	own = (struct report){ .node = 1,
		.running = true,
		.answered = true,
		.role = ROLE_STANDBY,
		.limits.locks = 512 };
	peers.npeers = 1;
	peers.peer[0] = (struct peer){ .node = 2,
		.is_member = true,
		.report = {
		    .name = "n2", .limits.locks_followed = others_locks } };
}

static enum defect_kind
kind_with(enum defect_kind found)
{
	defect = (struct defect){ found, "" };
	decide_limits(&own, &peers, &defect);
	return defect.kind;
}

static void
a_standby_that_others_could_not_follow_has_a_defect(void)
{
	begin(511);
	CHECK_EQ(kind_with(DEFECT_NONE), DEFECT_LIMITS);
	CHECK_HAS(defect.cause, "=512, and n2 has only 511");
	CHECK_EQ(kind_with(DEFECT_DEVICE), DEFECT_LIMITS);
	CHECK_EQ(kind_with(DEFECT_SETTINGS), DEFECT_SETTINGS);
	begin(512);
	CHECK_EQ(kind_with(DEFECT_NONE), DEFECT_NONE);
	own.limits.has_no_slots = true;
	CHECK_EQ(kind_with(DEFECT_NONE), DEFECT_LIMITS);
}

static void
unknown_limits_and_absent_nodes_do_not_count(void)
{
	begin(0);
	CHECK_EQ(kind_with(DEFECT_NONE), DEFECT_NONE);
	begin(256);
	peers.peer[0].is_member = false;
	CHECK_EQ(kind_with(DEFECT_NONE), DEFECT_NONE);
}

static void
limits_stop_no_primary_and_prevent_no_start(void)
{
	begin(256);
	own.role = ROLE_PRIMARY;
	CHECK_EQ(kind_with(DEFECT_NONE), DEFECT_NONE);
	CHECK(!decide_defect_hands_over(DEFECT_LIMITS, 99000, true));
	CHECK(!decide_defect_prevents_start(DEFECT_LIMITS));
}

CHECK_CASES(a_standby_that_others_could_not_follow_has_a_defect,
    unknown_limits_and_absent_nodes_do_not_count,
    limits_stop_no_primary_and_prevent_no_start)
