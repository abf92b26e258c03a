/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/wal_limit.h"

#include <string.h>

#include "tests/unit/check.h"

#define OURS(mb) ((mb)*1024 - 1)

static struct wal_limit_facts
with(uint32_t free_mb, uint32_t limit_kb)
{
	return (struct wal_limit_facts){ .percent = 50,
		.wal = {
		    .mb = 1000, .free_mb = free_mb, .limit_kb = limit_kb } };
}

static uint32_t
limit(uint32_t free_mb, uint32_t limit_kb)
{
	struct wal_limit_facts facts = with(free_mb, limit_kb);

	return decide_wal_limit_kb(&facts);
}

static void
the_limit_follows_the_free_space(void)
{
	CHECK_EQ(limit(9000, INT32_MAX), OURS(5000));
	CHECK(IS_EQ(limit(8500, OURS(5000)), 0) &&
	      IS_EQ(limit(10000, OURS(5000)), 0));
	CHECK_EQ(limit(3000, OURS(5000)), OURS(2000));
	CHECK_EQ(limit(9000, OURS(2000)), OURS(5000));
	CHECK_EQ(limit(UINT32_MAX, INT32_MAX), 0);
}

static void
an_administrators_value_stays_while_it_fits(void)
{
	CHECK(IS_EQ(limit(9000, 1024 * 1024), 0) &&
	      IS_EQ(limit(9000, 8192 * 1024), 0));
	CHECK_EQ(limit(7000, 8192 * 1024), OURS(4000));
}

static void
nothing_is_changed_without_the_parameter_or_without_facts(void)
{
	struct wal_limit_facts facts = with(9000, INT32_MAX);

	facts.percent = 0;
	facts.oldest.mb = UINT32_MAX;
	CHECK(IS_EQ(decide_wal_limit_kb(&facts), 0) &&
	      !decide_wal_limit_drops(&facts));
	facts.percent = 50;
	facts.wal.mb = 0;
	CHECK(IS_EQ(decide_wal_limit_kb(&facts), 0) &&
	      !decide_wal_limit_drops(&facts));
}

static void
only_a_physical_slot_beyond_the_limit_is_dropped(void)
{
	struct wal_limit_facts facts = with(9000, OURS(5000));

	facts.oldest.mb = 4999;
	CHECK(!decide_wal_limit_drops(&facts));
	facts.oldest.mb = 5001;
	CHECK(decide_wal_limit_drops(&facts));
	facts.is_building = true;
	CHECK(!decide_wal_limit_drops(&facts));
	facts.is_building = false;
	facts.oldest.is_logical = true;
	CHECK(!decide_wal_limit_drops(&facts));
}

static void
rows_of_slots_are_sorted_by_kind(void)
{
	static const char *const rows[][SLOTS_COLUMNS] = {
		{ "dn2", "physical", "t", "0/100000" },
		{ "dn3", "physical", "f", "0/2000000" },
		{ "new", "physical", "f", NULL },
		{ "feed", "logical", "t", "0/3000000" },
		{ "x');", "physical", "f", "0/100000" },
		{ NULL, NULL, NULL, NULL },
	};
	struct slots slots = { 0 };

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++)
		slots_add(&slots, (struct lsn){ 0x10000000 }, rows[i]);
	CHECK(IS_STR(slots.unused, "dn3 new") && IS_EQ(slots.nlogical, 1));
	CHECK(IS_STR(slots.oldest.name, "dn3") && IS_EQ(slots.oldest.mb, 224));
	CHECK(slots_is_unused(&slots, "new") && !slots_is_unused(&slots, "dn"));
}

static void
a_smaller_disk_of_the_other_region_lowers_the_limit(void)
{
	struct wal_limit_facts facts = with(9000, INT32_MAX);

	facts.other_capacity_mb = 20000;
	CHECK_EQ(decide_wal_limit_kb(&facts), OURS(5000));
	facts.other_capacity_mb = 3000;
	CHECK_EQ(decide_wal_limit_kb(&facts), OURS(1500));
	/* The limit does not grow with the WAL that is kept here. */
	facts.wal.mb = 2500;
	CHECK_EQ(decide_wal_limit_kb(&facts), OURS(1500));
}

CHECK_CASES(a_smaller_disk_of_the_other_region_lowers_the_limit,
    the_limit_follows_the_free_space,
    an_administrators_value_stays_while_it_fits,
    nothing_is_changed_without_the_parameter_or_without_facts,
    only_a_physical_slot_beyond_the_limit_is_dropped,
    rows_of_slots_are_sorted_by_kind)
