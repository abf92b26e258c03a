/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/group/wal_progress.h"

#define HALF_MS  300000
#define LEAST_MS 5000

void
wal_rate_note(struct wal_rate *rate, struct lsn end, struct moment now)
{
	struct wal_sample sample = { now, end };

	if (end.bytes == 0)
		return;
	/*
	 * Start anew if the end of the WAL has moved backwards, as after a
	 * rebuild.
	 */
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

/*
 * The speed of replay is measured over at least MEASURED_MS. Once the
 * measurement covers WINDOW_MS, the earlier part loses half of its weight.
 */
#define MEASURED_MS 2000
#define WINDOW_MS   20000
/*
 * A standby counts as late once its replay would need LATE_MS, and until that
 * estimate has been lower for RECOVERED_MS.
 */
#define LATE_MS      1000
#define RECOVERED_MS 5000
/*
 * Replay counts as stalled if it has not advanced for this long. If a query
 * blocks it, the keeper has identified that query by then.
 */
#define STALLED_MS 30000
/*
 * A standby whose replay is paused or blocked counts as late only with this
 * much WAL to replay, because a promotion resumes the replay.
 */
#define HELD_BYTES (UINT64_C(64) << 20)

uint64_t
wal_replay_backlog(const struct replay_progress *progress)
{
	return lsn_cmp(progress->end, progress->replayed) > 0
		   ? progress->end.bytes - progress->replayed.bytes
		   : 0;
}

/*
 * Returns true if replay had WAL to work on all the time since the last sample.
 * Otherwise its progress shows how fast the primary writes, not how fast the
 * standby can replay.
 */
static bool
was_busy(
    const struct replay_progress *progress, const struct replay_sample *sample)
{
	return !sample->is_held && progress->replayed.bytes != 0 &&
	       lsn_cmp(progress->replayed, sample->replayed) <= 0 &&
	       (progress->end.bytes == 0 ||
		   lsn_cmp(sample->replayed, progress->end_then) < 0);
}

static void
measure_speed(struct replay_progress *progress,
    const struct replay_sample *sample, struct moment now)
{
	if (!was_busy(progress, sample)) {
		progress->busy_bytes = 0;
		progress->busy_ms = 0;
	} else if (lsn_cmp(sample->replayed, progress->replayed) == 0) {
		return;
	} else {
		if (progress->busy_ms > WINDOW_MS) {
			progress->busy_bytes /= 2;
			progress->busy_ms /= 2;
		}
		progress->busy_bytes +=
		    sample->replayed.bytes - progress->replayed.bytes;
		progress->busy_ms += moment_between_ms(progress->moved_at, now);
	}
	progress->replayed = sample->replayed;
	progress->moved_at = now;
	progress->end_then = progress->end;
}

static int64_t
estimate_ms(
    const struct replay_progress *progress, bool is_held, int64_t still_ms)
{
	uint64_t backlog = wal_replay_backlog(progress);
	double ms;

	if (is_held)
		return backlog >= HELD_BYTES ? REPLAY_UNKNOWN_MS : 0;
	if (still_ms >= STALLED_MS)
		return backlog > 0 ? REPLAY_UNKNOWN_MS : 0;
	if (!progress->advances)
		return 0;
	if (progress->end.bytes == 0)
		return REPLAY_UNKNOWN_MS;
	ms = (double)backlog * (double)(progress->busy_ms + still_ms) /
	     (double)progress->busy_bytes;
	return ms < REPLAY_UNKNOWN_MS ? (int64_t)ms : REPLAY_UNKNOWN_MS;
}

void
wal_replay_note(struct replay_progress *progress,
    const struct replay_sample *sample, struct moment now)
{
	int64_t still_ms;

	if (sample->end.bytes != 0)
		progress->end = sample->end;
	measure_speed(progress, sample, now);
	still_ms = moment_between_ms(progress->moved_at, now);
	progress->advances =
	    progress->busy_ms >= MEASURED_MS && still_ms < STALLED_MS;
	progress->delay_ms = estimate_ms(progress, sample->is_held, still_ms);
	if (progress->delay_ms >= LATE_MS)
		progress->late_at = now;
	else if (moment_is_recent(progress->late_at, RECOVERED_MS, now))
		progress->delay_ms = LATE_MS;
	else
		progress->delay_ms = 0;
}

bool
wal_replay_is_much_longer(int64_t delay_ms, int64_t other_ms)
{
	return delay_ms > 2 * other_ms;
}
