/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/wal_progress.h"

#include "keeper/report.h"

#define HALF_MS  300000
#define LEAST_MS 5000

void
wal_rate_note(struct wal_rate *rate, struct lsn end, struct moment now)
{
	struct wal_sample sample = { now, end };

	if (end.bytes == 0)
		return;
	/* A rebuild can move the end backwards. */
	if (rate->last.end.bytes == 0 || end.bytes < rate->last.end.bytes)
		rate->first = rate->middle = sample;
	if (moment_between_ms(rate->middle.at, now) >= HALF_MS) {
		rate->first = rate->middle;
		rate->middle = sample;
	}
	rate->last = sample;
}

uint64_t
wal_rate_get(const struct wal_rate *rate)
{
	int64_t ms = moment_between_ms(rate->first.at, rate->last.at);

	if (ms < LEAST_MS)
		return 0;
	return (rate->last.end.bytes - rate->first.end.bytes) /
	       (uint64_t)(ms / 1000);
}

/* Reports in quick succession say little about the speed. */
#define INTERVAL_MS 400

void
wal_replay_note(struct replay_progress *progress,
    const struct report_sender *standby, struct moment now)
{
	int64_t elapsed = moment_between_ms(progress->at, now);
	bool is_known = progress->replayed.bytes != 0 &&
			lsn_cmp(progress->replayed, standby->replayed) <= 0;

	if (is_known && elapsed < INTERVAL_MS)
		return;
	/* Without a backlog it replays as fast as WAL arrives, which may be
	 * slow. */
	if (is_known && progress->backlog > 0) {
		uint64_t speed =
		    (standby->replayed.bytes - progress->replayed.bytes) *
		    1000 / (uint64_t)elapsed;

		progress->speed = progress->speed == 0
				      ? speed
				      : (3 * progress->speed + speed) / 4;
	}
	progress->at = now;
	progress->replayed = standby->replayed;
	progress->backlog =
	    lsn_cmp(standby->flushed, standby->replayed) > 0
		? standby->flushed.bytes - standby->replayed.bytes
		: 0;
}

int64_t
wal_replay_left_ms(const struct replay_progress *progress)
{
	if (progress->backlog == 0)
		return 0;
	if (progress->speed == 0 || progress->backlog > INT64_MAX / 1000)
		return REPLAY_PROGRESS_UNKNOWN;
	return (int64_t)(progress->backlog * 1000 / progress->speed);
}
