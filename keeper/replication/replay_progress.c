/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/replay_progress.h"

#include "keeper/report.h"

/* Reports in quick succession say little about the speed. */
#define INTERVAL_MS 400

void
replay_progress_note(struct replay_progress *progress,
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
replay_progress_left_ms(const struct replay_progress *progress)
{
	if (progress->backlog == 0)
		return 0;
	if (progress->speed == 0 || progress->backlog > INT64_MAX / 1000)
		return REPLAY_PROGRESS_UNKNOWN;
	return (int64_t)(progress->backlog * 1000 / progress->speed);
}
