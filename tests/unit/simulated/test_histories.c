/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A few random histories, so that the sanitizers see the simulator. */
#include "tests/simulators/keepersim/world.h"
#include "tests/unit/check.h"

static const char *
violation_of(uint64_t seed)
{
	const char *violation = faults_run_history(seed);

	return violation == NULL ? "" : violation;
}

static void
histories_of_each_kind_violate_nothing(void)
{
	CHECK(IS_EQ(faults_kind(1), HISTORY_HARMLESS) &&
	      IS_STR(violation_of(1), ""));
	CHECK(IS_EQ(faults_kind(2), HISTORY_CHANGES) &&
	      IS_STR(violation_of(2), ""));
	CHECK(IS_EQ(faults_kind(3), HISTORY_FAULTS) &&
	      IS_STR(violation_of(3), ""));
	CHECK(IS_EQ(faults_kind(10), HISTORY_REGIONS) &&
	      IS_STR(violation_of(10), ""));
}

static void
a_history_does_not_depend_on_the_one_before_it(void)
{
	uint64_t chance;

	(void)faults_run_history(3);
	chance = world.chance;
	(void)faults_run_history(4);
	CHECK_NE(world.chance, chance);
	(void)faults_run_history(3);
	CHECK_EQ(world.chance, chance);
}

CHECK_CASES(histories_of_each_kind_violate_nothing,
    a_history_does_not_depend_on_the_one_before_it)
