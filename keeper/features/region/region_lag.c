/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/region/region_lag.h"

#include <string.h>

static bool
has_arrived(const struct region_lag *lag, const struct position *position)
{
	return lag->arrived.term >= position->term &&
	       lsn_cmp(lag->arrived.lsn, position->lsn) >= 0;
}

static void
drop_arrived(struct region_lag *lag)
{
	unsigned n = lag->n;

	while (n > 0 && !has_arrived(lag, &lag->samples[n - 1].position))
		n--;
	if (n == 0)
		return;
	lag->complete_at = lag->samples[n - 1].at;
	lag->n -= n;
	memmove(
	    lag->samples, lag->samples + n, lag->n * sizeof(lag->samples[0]));
}

void
region_lag_on_primary(
    struct region_lag *lag, const struct position *position, struct moment at)
{
	if (position->lsn.bytes == 0 || at.ms <= lag->seen_at.ms)
		return;
	/* The array is full: drop every second sample, which makes a long lag
	 * less precise. */
	if (lag->n == REGION_LAG_SAMPLES) {
		lag->n /= 2;
		for (unsigned i = 1; i < lag->n; i++)
			lag->samples[i] = lag->samples[(size_t)i * 2];
	}
	lag->seen = lag->samples[lag->n].position = *position;
	lag->seen_at = lag->samples[lag->n++].at = at;
	drop_arrived(lag);
}

void
region_lag_on_leader(struct region_lag *lag, const struct position *position)
{
	if (position->lsn.bytes == 0)
		return;
	/*
	 * The position has gone back: a new leader has less WAL than the last
	 * one.
	 */
	if (lsn_cmp(position->lsn, lag->arrived.lsn) < 0)
		lag->complete_at = MOMENT_UNSET;
	lag->arrived = *position;
	drop_arrived(lag);
}

int64_t
region_lag_bytes(const struct region_lag *lag)
{
	if (!moment_is_set(lag->seen_at) || lag->arrived.lsn.bytes == 0)
		return -1;
	return lsn_cmp(lag->seen.lsn, lag->arrived.lsn) > 0
		   ? (int64_t)(lag->seen.lsn.bytes - lag->arrived.lsn.bytes)
		   : 0;
}

int64_t
region_lag_ms(const struct region_lag *lag, struct moment now)
{
	if (moment_is_set(lag->complete_at))
		return moment_between_ms(lag->complete_at, now);
	return -1;
}
