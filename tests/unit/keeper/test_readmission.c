/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/databases.h"

#include "cpg/link/left_out.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/lone_keeper.h"
#include "tests/unit/scratch.h"

static struct keeper keeper;

#define CLUSTER 0x1234

static void
what_was_decided_without_the_others_is_void(void)
{
	struct scratch scratch = scratch_make();
	struct why why;

	scratch_file(&scratch, "db.record", "x");
	scratch_file(&scratch, "pay.record", "x");
	scratch_file(&scratch, "db.history", "x");
	CHECK(left_out_save(scratch.datadir, CLUSTER, 1, &why));
	lone_keeper_init(&keeper, scratch.datadir);
	CHECK(databases_remove_records(&keeper));
	CHECK(!scratch_has(&scratch, "db.record"));
	CHECK(!scratch_has(&scratch, "pay.record"));
	CHECK(scratch_has(&scratch, "db.history"));
	CHECK(!left_out_exists(scratch.datadir));
	scratch_drop(&scratch);
}

static void
a_node_without_records_goes_on(void)
{
	struct scratch scratch = scratch_make();
	struct why why;

	CHECK(left_out_save(scratch.datadir, CLUSTER, 1, &why));
	lone_keeper_init(&keeper, scratch.datadir);
	CHECK(!databases_remove_records(&keeper));
	CHECK(!left_out_exists(scratch.datadir));
	scratch_drop(&scratch);
}

CHECK_CASES(
    what_was_decided_without_the_others_is_void, a_node_without_records_goes_on)
