/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/dispatch/all_databases.h"

#include "keeper/dispatch/database_events.h"
#include "keeper/services/store/disk_queue.h"
#include "tests/unit/check.h"
#include "tests/unit/lone_keeper.h"

static struct keeper keeper;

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
	database_events_on_promotion(
	    databases_add(&keeper, "db", now), &entry, now);
	for (unsigned n = 1; n <= 2; n++) {
		databases_on_written(&keeper, DATABASE_TAG_HISTORY, false, now);
		now = moment_after(now, DISK_QUEUE_AGAIN_MS - 1);
		databases_tick(&keeper, now);
		CHECK_EQ(nhistory_writes, n);
		now = moment_after(now, 1);
		databases_tick(&keeper, now);
		CHECK_EQ(nhistory_writes, n + 1);
	}
	databases_on_written(&keeper, DATABASE_TAG_HISTORY, true, now);
	databases_tick(&keeper, moment_after(now, DISK_QUEUE_AGAIN_MS));
	CHECK_EQ(nhistory_writes, 3);
}

CHECK_CASES(a_failed_write_of_the_history_is_repeated_after_a_pause)
