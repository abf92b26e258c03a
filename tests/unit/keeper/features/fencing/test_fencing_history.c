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

static void
the_first_member_reads_soon_after_a_loss_and_now_and_then(void)
{
	struct fencing_poll_facts facts = {
		.is_first = true, .lost_ms = 10000, .read_ms = 3000
	};

	CHECK(fencing_poll_is_due(&facts));
	facts.read_ms = 2999;
	CHECK(!fencing_poll_is_due(&facts));
	facts.is_awaited = true;
	CHECK(fencing_poll_is_due(&facts));
	facts.read_ms = 499;
	CHECK(!fencing_poll_is_due(&facts));
	facts = (struct fencing_poll_facts){
		.is_first = true,
		.is_awaited = true,
		.lost_ms = 60000,
		.read_ms = 59999,
	};
	CHECK(!fencing_poll_is_due(&facts));
	facts.read_ms = 60000;
	CHECK(fencing_poll_is_due(&facts));
	facts.is_first = false;
	CHECK(!fencing_poll_is_due(&facts));
}

static void
a_promoting_node_reads_until_a_fencing_is_known(void)
{
	struct fencing_poll_facts facts = {
		.is_promoting = true, .lost_ms = 59999, .read_ms = 150
	};

	CHECK(fencing_poll_is_due(&facts));
	facts.read_ms = 149;
	CHECK(!fencing_poll_is_due(&facts));
	facts.read_ms = 60000;
	facts.npromoting = 8;
	CHECK(!fencing_poll_is_due(&facts));
	facts.npromoting = 7;
	facts.is_known = true;
	CHECK(!fencing_poll_is_due(&facts));
	facts.is_known = false;
	facts.lost_ms = 60000;
	CHECK(!fencing_poll_is_due(&facts));
}

CHECK_CASES(a_failed_write_is_repeated_after_a_pause_until_it_succeeds,
    the_first_member_reads_soon_after_a_loss_and_now_and_then,
    a_promoting_node_reads_until_a_fencing_is_known)
