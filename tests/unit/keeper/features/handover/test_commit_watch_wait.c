/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/handover/commit_watch.h"

#include <string.h>

#include "keeper/services/sql/db_worker_request.h"
#include "tests/unit/check.h"

static struct db_worker_observation seen;
static struct commit_wait state;
static struct moment now = { 1 };

/* n2 and n3 stream, and have all WAL. */
static void
begin(const char *names)
{
	seen = (struct db_worker_observation){ .state.lsn = { 100 },
		.nsenders = 2,
		.senders = { { "n2", "", "Streaming", "Quorum", { 100 },
				 { 100 }, { 100 } },
		    { "n3", "", "Streaming", "Quorum", { 100 }, { 100 },
			{ 100 } } } };
	strcpy(seen.sync_settings.names, names);
	state = (struct commit_wait){ 0 };
}

/* Returns the cause when the observation has held for so long. */
static enum wait_cause
after(int64_t ms)
{
	decide_commit_wait(&state, &seen, now, now);
	now = moment_after(now, ms);
	decide_commit_wait(&state, &seen, now, now);
	return state.cause;
}

static void
idle_time_does_not_count(void)
{
	begin("ANY 1 (n2,n3)");
	CHECK_EQ(after(60000), WAIT_NONE);
	seen.state.lsn.bytes++;
	CHECK_EQ(after(COMMIT_WAIT_MS - 1), WAIT_NONE);
	CHECK(IS_EQ(after(1), WAIT_FLUSH) &&
	      IS_EQ(state.waited_ms, COMMIT_WAIT_MS));
	seen.senders[1].flushed = seen.state.lsn;
	CHECK_EQ(after(0), WAIT_NONE);
}

static void
a_slow_query_is_no_wait_of_commits(void)
{
	struct moment asked_at = now;

	begin("ANY 1 (n2,n3)");
	seen.state.lsn.bytes++;
	now = moment_after(now, 6000);
	decide_commit_wait(&state, &seen, asked_at, now);
	CHECK(IS_EQ(after(100), WAIT_NONE) && IS_EQ(state.waited_ms, 100));
	CHECK_EQ(after(COMMIT_WAIT_MS - 100), WAIT_FLUSH);
}

static void
standbys_under_load_are_always_a_little_behind(void)
{
	begin("ANY 1 (n2,n3)");
	for (int i = 0; i < 20; i++) {
		seen.senders[0].flushed = seen.state.lsn;
		seen.state.lsn.bytes += 1000;
		CHECK_EQ(after(500), WAIT_NONE);
	}
}

static void
a_stream_that_returns_without_wal_does_not_end_the_wait(void)
{
	begin("ANY 1 (n2,n3)");
	seen.state.lsn.bytes++;
	seen.nsenders = 0;
	CHECK_EQ(after(5000), WAIT_TOO_FEW);
	seen.nsenders = 2;
	CHECK(IS_EQ(after(1000), WAIT_FLUSH) && IS_EQ(state.waited_ms, 6000));
}

static void
the_names_decide_who_counts(void)
{
	static const struct {
		const char *names;
		enum wait_cause cause;
	} cases[] = { { "", WAIT_NONE }, { "*", WAIT_NONE },
		{ "N2", WAIT_NONE }, { "n4", WAIT_TOO_FEW },
		{ "ANY 2 (n2,n3)", WAIT_TOO_FEW },
		{ "ANY 1 (n2), ANY 1 (n3)", WAIT_TOO_FEW },
		{ SYNC_SETTINGS_NAMES_CLOSED, WAIT_NOT_ALLOWED } };

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		begin(cases[i].names);
		strcpy(seen.senders[1].state, "Catchup");
		CHECK_EQ(after(COMMIT_WAIT_MS), cases[i].cause);
	}
}

static void
a_primary_that_commits_alone_does_not_wait(void)
{
	begin("n4");
	seen.sync_settings.bypasses = SYNC_SETTINGS_MOST_AVAILABLE;
	CHECK_EQ(after(60000), WAIT_NONE);
}

static void
replay_counts_only_with_remote_apply(void)
{
	begin("n2");
	seen.senders[0].replayed.bytes--;
	CHECK_EQ(after(60000), WAIT_NONE);
	seen.sync_settings.awaits_replay = 1;
	CHECK_EQ(after(COMMIT_WAIT_REPLAY_MS - 1), WAIT_NONE);
	CHECK_EQ(after(1), WAIT_REPLAY);
}

static struct commit_pace pace;

/* The standbys confirm a commit after so many further observations. */
static uint32_t
pace_after_commit(unsigned nlate)
{
	seen.state.lsn.bytes++;
	for (unsigned i = 0; i <= nlate + 1; i++) {
		struct commit_wait before = state;

		if (i > nlate)
			seen.senders[0].flushed = seen.state.lsn;
		now = moment_after(now, 500);
		decide_commit_wait(&state, &seen, now, now);
		decide_commit_pace(&pace, &before, &state, now);
	}
	return pace.slow_ms;
}

static void
commits_count_as_slow_until_several_are_fast(void)
{
	begin("ANY 1 (n2,n3)");
	CHECK_EQ(pace_after_commit(0), 0);
	CHECK_EQ(pace_after_commit(2), 1000);
	CHECK_EQ(pace_after_commit(0), 1000);
	CHECK_EQ(pace_after_commit(1), 500);
	for (int i = 0; i < COMMIT_FAST_COUNT; i++)
		(void)pace_after_commit(0);
	CHECK_EQ(pace.slow_ms, 0);
}

CHECK_CASES(a_slow_query_is_no_wait_of_commits,
    commits_count_as_slow_until_several_are_fast, idle_time_does_not_count,
    standbys_under_load_are_always_a_little_behind,
    a_stream_that_returns_without_wal_does_not_end_the_wait,
    the_names_decide_who_counts, a_primary_that_commits_alone_does_not_wait,
    replay_counts_only_with_remote_apply)
