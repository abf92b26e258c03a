/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/fencing/fencing_history.h"

#include "keeper/services/store/disk_queue.h"
#include "tests/unit/check.h"
#include "tests/unit/lone_keeper.h"

static struct keeper keeper;
static struct moment now = { 1000000 };
static unsigned nwrites;

static struct moment
read_clock(void)
{
	return now;
}

static bool
count_write(struct store_worker *worker, uint32_t tag, const char *file,
    const void *bytes, size_t nbytes)
{
	(void)worker, (void)file, (void)bytes, (void)nbytes;
	CHECK_EQ(tag, FENCING_HISTORY_TAG);
	nwrites++;
	return true;
}

static void
tick_after(int64_t ms)
{
	now = moment_after(now, ms);
	fencing_history_tick(&keeper, now);
}

static void
a_failed_write_is_repeated_after_a_pause_until_it_succeeds(void)
{
	lone_keeper_init(&keeper, NO_DIRECTORY);
	lone_io.moment_now = read_clock;
	lone_io.store_worker_write = count_write;
	fencing_history_add(&keeper, "n2", "n1", "fence_gaussha", "it is off");
	for (unsigned n = 1; n <= 2; n++) {
		/* No second write begins while one is pending. */
		tick_after(DISK_QUEUE_AGAIN_MS);
		fencing_history_on_written(&keeper, false);
		tick_after(DISK_QUEUE_AGAIN_MS - 1);
		CHECK_EQ(nwrites, n);
		tick_after(1);
		CHECK_EQ(nwrites, n + 1);
	}
	fencing_history_on_written(&keeper, true);
	tick_after(DISK_QUEUE_AGAIN_MS);
	CHECK_EQ(nwrites, 3);
}

static struct fencing_poll polling;

static bool
is_due(int64_t lost_ms, int64_t read_ms, bool is_awaited, bool is_promoting)
{
	const struct moment at = { 1000000 };

	polling.lost = moment_after(at, -lost_ms);
	polling.read = moment_after(at, -read_ms);
	return decide_fencing_poll(&polling, is_awaited, is_promoting, at);
}

static void
the_first_member_reads_soon_after_a_loss_and_now_and_then(void)
{
	polling = (struct fencing_poll){ .is_first = true };
	CHECK(is_due(10000, 3000, false, false));
	CHECK(!is_due(10000, 2999, false, false));
	CHECK(is_due(10000, 2999, true, false));
	CHECK(!is_due(10000, 499, true, false));
	CHECK(!is_due(60000, 59999, true, false));
	CHECK(is_due(60000, 60000, true, false));
	polling.is_first = false;
	CHECK(!is_due(60000, 60000, true, false));
}

static void
a_promoting_node_reads_until_a_fencing_is_known(void)
{
	polling = (struct fencing_poll){ .lost_s = 100 };
	CHECK(is_due(59999, 150, false, true));
	CHECK(!is_due(59999, 149, false, true));
	polling.npromoting = 8;
	CHECK(!is_due(59999, 60000, false, true));
	polling.npromoting = 7;
	polling.last.n = 1;
	polling.last.events[0].when_s = 100;
	CHECK(!is_due(59999, 60000, false, true));
	polling.last.events[0].when_s = 99;
	CHECK(is_due(59999, 60000, false, true));
	CHECK(!is_due(60000, 60000, false, true));
}

CHECK_CASES(a_failed_write_is_repeated_after_a_pause_until_it_succeeds,
    the_first_member_reads_soon_after_a_loss_and_now_and_then,
    a_promoting_node_reads_until_a_fencing_is_known)
