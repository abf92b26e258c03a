/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/lease/address_traces.h"

#include "keeper/lease/addresses.h"

#define TRACES_MAX 32
#define TRACE_MS   10000

static struct trace {
	uint32_t hash;
	struct moment seen; /* 0: unused entry */
} traces[TRACES_MAX];

/* Returns the entry for this address, or the oldest one. */
static struct trace *
trace_slot(uint32_t hash)
{
	struct trace *oldest = &traces[0];

	for (unsigned i = 0; i < TRACES_MAX; i++) {
		if (traces[i].seen.ms != 0 && traces[i].hash == hash)
			return &traces[i];
		if (traces[i].seen.ms < oldest->seen.ms)
			oldest = &traces[i];
	}
	return oldest;
}

void
address_traces_note(const uint32_t *hashes, unsigned nhashes, struct moment now)
{
	for (unsigned i = 0; i < nhashes; i++)
		*trace_slot(hashes[i]) = (struct trace){ hashes[i], now };
}

bool
address_traces_has(const char *address, struct moment now)
{
	uint32_t hash = addresses_hash(address);

	for (unsigned i = 0; i < TRACES_MAX; i++)
		if (traces[i].seen.ms != 0 && traces[i].hash == hash)
			return moment_between_ms(traces[i].seen, now) <
			       TRACE_MS;
	return false;
}
