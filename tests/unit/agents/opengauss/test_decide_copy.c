/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/decide_copy.h"

#include <errno.h>
#include <string.h>

#include "tests/unit/check.h"

static const struct copy_intent with_data = { .has_data = true };
static const struct copy_intent ordered = { .has_data = true,
	.is_ordered = true };
static const struct copy_intent empty = { .has_data = false };

static struct copy_facts
sound(void)
{
	return (struct copy_facts){
		.source = { .name = "n1", .files.data.mb = 10000 },
		.needed_mb = 10000,
		.free_mb = 14000,
	};
}

static const char *
why_not(const struct copy_facts *facts, struct copy_intent intent)
{
	static struct why why;

	decide_copy_why(facts, decide_copy(facts, intent), &why);
	return why.text;
}

static void
nothing_is_permitted_without_facts(void)
{
	struct copy_facts facts = { .free_mb = 14000 };

	CHECK_EQ(decide_copy(&facts, ordered), COPY_SOURCE_UNEXAMINED);
	CHECK_EQ(decide_copy(&facts, empty), COPY_SOURCE_UNEXAMINED);
	facts = sound();
	CHECK_EQ(decide_copy(&facts, with_data), COPY_PERMITTED);
}

static void
a_source_of_an_earlier_release_must_report_its_size(void)
{
	struct copy_facts facts = { .cannot_examine_source = true,
		.free_mb = 14000 };

	CHECK_EQ(decide_copy(&facts, ordered), COPY_SIZE_UNKNOWN);
	CHECK(!decide_copy_fits_beside(&facts));
	CHECK(!decide_copy_needs_administrator(COPY_SIZE_UNKNOWN));
	facts.needed_mb = 10000;
	CHECK_EQ(decide_copy(&facts, with_data), COPY_PERMITTED);
	facts.source.defect.kind = DEFECT_DIRECTORY;
	CHECK_EQ(decide_copy(&facts, with_data), COPY_SOURCE_INCOMPLETE);
}

static void
an_unreadable_file_stops_every_copy(void)
{
	struct copy_facts facts = sound();

	facts.source.files.data.unreadable = (struct bad_file){ "old", EACCES };
	CHECK_EQ(decide_copy(&facts, empty), COPY_SOURCE_UNREADABLE);
	CHECK_HAS(why_not(&facts, ordered),
	    "old in the data directory of n1: Permission denied");
}

static void
a_lost_file_does_not_replace_data(void)
{
	struct copy_facts facts = sound();

	facts.source.files.data.lost = (struct bad_file){ "base/1/2", ENOENT };
	CHECK_EQ(decide_copy(&facts, ordered), COPY_SOURCE_IN_DOUBT);
	facts.source.files.data.is_loss_confirmed = true;
	CHECK_HAS(why_not(&facts, ordered), "n1 has lost its file base/1/2");
	CHECK_EQ(decide_copy(&facts, empty), COPY_PERMITTED);
}

static void
the_room_includes_the_data_that_is_replaced(void)
{
	struct copy_facts facts = sound();

	CHECK(decide_copy_fits_beside(&facts));
	facts.has_short_disk = true;
	CHECK(!decide_copy_fits_beside(&facts));
	facts.has_short_disk = false;
	facts.free_mb = 11000;
	CHECK(!decide_copy_fits_beside(&facts) &&
	      decide_copy_fits_free_room(&facts));
	facts.free_mb = 10000;
	CHECK_EQ(decide_copy(&facts, ordered), COPY_NO_ROOM);
	facts.own_mb = 100;
	CHECK_EQ(decide_copy(&facts, ordered), COPY_PERMITTED);
	why_set(&facts.missing_place, "mount /ts");
	CHECK_STR(why_not(&facts, ordered), "mount /ts");
}

CHECK_CASES(nothing_is_permitted_without_facts,
    a_source_of_an_earlier_release_must_report_its_size,
    an_unreadable_file_stops_every_copy, a_lost_file_does_not_replace_data,
    the_room_includes_the_data_that_is_replaced)
