/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/databases.h"

#include "cpg/link/left_out.h"
#include "keeper/database_manager.h"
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

static unsigned nhistory_writes;

static bool
count_write(struct store_worker *worker, uint32_t tag, const char *file,
    const void *bytes, size_t nbytes)
{
	(void)worker, (void)file, (void)bytes, (void)nbytes;
	nhistory_writes += tag == DATABASE_TAG_HISTORY;
	return true;
}

static void
a_failed_write_of_the_history_is_repeated_after_a_pause(void)
{
	const struct promotion_entry entry = { .term = 2, .to = "n2" };
	struct moment now = moment_now();

	lone_keeper_init(&keeper, NO_DIRECTORY);
	lone_io.store_worker_write = count_write;
	database_manager_on_promotion(
	    databases_add(&keeper, "db", now), &entry, now);
	for (unsigned n = 1; n <= 2; n++) {
		databases_on_written(&keeper, DATABASE_TAG_HISTORY, false, now);
		now = moment_after(now, DAEMON_WRITE_AGAIN_MS - 1);
		databases_tick(&keeper, now);
		CHECK_EQ(nhistory_writes, n);
		now = moment_after(now, 1);
		databases_tick(&keeper, now);
		CHECK_EQ(nhistory_writes, n + 1);
	}
	databases_on_written(&keeper, DATABASE_TAG_HISTORY, true, now);
	databases_tick(&keeper, moment_after(now, DAEMON_WRITE_AGAIN_MS));
	CHECK_EQ(nhistory_writes, 3);
}

CHECK_CASES(a_failed_write_of_the_history_is_repeated_after_a_pause,
    what_was_decided_without_the_others_is_void, a_node_without_records_goes_on)
