/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/wal_rate.h"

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
