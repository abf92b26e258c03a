/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/status/stalls.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "keeper/record/store.h"
#include "lib/log.h"
#include "lib/why.h"

#define STALL_FILE  "longest-stall"
#define RETENTION_S (30 * 86400)
/* Keepers report twice a second, so a shorter gap proves nothing. */
#define SHORTEST_MS 1000
/* After a longer time the machine was suspended, which no tolerance covers. */
#define LONGEST_MS 120000
/* Messages must flow for this long before and after a gap. */
#define STEADY_MS 1000

static struct {
	access_filter_write *write;
	struct stall longest;
	unsigned nmembers;
	struct moment ticked, regrouped, received; /* 0 if unknown */
	int64_t gap_ms; /* it counts unless the members change */
	struct moment gap_end;
} meter;

void
stalls_start(const char *directory, access_filter_write *write)
{
	static unsigned char text[STORE_BYTES_MAX + 1];
	struct stall stored;
	struct why why;
	size_t n = 0;

	memset(&meter, 0, sizeof(meter));
	meter.write = write;
	if (store_read(directory, STALL_FILE, text, &n, &why) != STORE_FOUND)
		return;
	text[n] = '\0';
	if (sscanf((char *)text, "%9" SCNd64 " %15" SCNd64, &stored.ms,
		&stored.when_s) == 2 &&
	    stored.ms >= SHORTEST_MS && stored.ms <= LONGEST_MS)
		meter.longest = stored;
}

static void
record_stall(const char *subject, int64_t ms, int64_t now_s)
{
	char text[48];

	if (ms < SHORTEST_MS || ms > LONGEST_MS || ms <= meter.longest.ms)
		return;
	meter.longest = (struct stall){ ms, now_s };
	log_info("%s stalled for %" PRId64 " ms, the longest time so far",
	    subject, ms);
	snprintf(text, sizeof(text), "%" PRId64 " %" PRId64 "\n", ms, now_s);
	(void)meter.write(STALLS_TAG, STALL_FILE, text, strlen(text));
}

static void
discard_gap(struct moment now)
{
	meter.regrouped = now;
	meter.gap_ms = 0;
}

/* After a stall that outlasts the token, the same members form a new ring. */
void
stalls_on_group(unsigned nmembers, struct moment now)
{
	if (nmembers != meter.nmembers)
		discard_gap(now);
	meter.nmembers = nmembers;
}

void
stalls_on_message(struct moment now)
{
	int64_t ms = moment_between_ms(meter.received, now);

	if (ms >= SHORTEST_MS &&
	    moment_between_ms(meter.regrouped, meter.received) >= STEADY_MS) {
		meter.gap_ms = ms > meter.gap_ms ? ms : meter.gap_ms;
		meter.gap_end = now;
	}
	meter.received = now;
}

void
stalls_on_tick(int64_t interval_ms, bool expects_messages, struct moment now,
    int64_t now_s)
{
	if (now_s - meter.longest.when_s > RETENTION_S ||
	    meter.longest.when_s - now_s > RETENTION_S)
		meter.longest = (struct stall){ 0 };
	if (meter.ticked.ms != 0)
		record_stall("this keeper",
		    moment_between_ms(meter.ticked, now) - interval_ms, now_s);
	meter.ticked = now;
	if (!expects_messages)
		discard_gap(now);
	if (moment_between_ms(meter.gap_end, meter.received) >= STEADY_MS) {
		record_stall("a node or the network", meter.gap_ms, now_s);
		meter.gap_ms = 0;
	}
}

struct stall
stalls_longest(void)
{
	return meter.longest;
}
