/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/core/lease/addresses.h"

#include <stdio.h>

#include "keeper/keeper.h"
#include "tests/unit/check.h"

static struct keeper keeper;

static struct moment now = { 1000000 };

static void
note(const char *address)
{
	uint32_t hash = addresses_hash(address);

	addresses_note_recent(&keeper, &hash, 1, now);
}

static void
an_address_that_nobody_had_has_left_no_trace(void)
{
	CHECK(!addresses_is_recent(&keeper, "192.0.2.1", now));
	addresses_note_recent(&keeper, NULL, 0, now);
	CHECK(!addresses_is_recent(&keeper, "192.0.2.1", now));
}

static void
a_trace_lasts_for_some_seconds(void)
{
	note("192.0.2.1");
	now = moment_after(now, 5000);
	CHECK(addresses_is_recent(&keeper, "192.0.2.1", now));
	CHECK(!addresses_is_recent(&keeper, "192.0.2.2", now));
	now = moment_after(now, 5000);
	CHECK(!addresses_is_recent(&keeper, "192.0.2.1", now));
	note("192.0.2.1");
	CHECK(addresses_is_recent(&keeper, "192.0.2.1", now));
}

static void
the_oldest_of_many_is_forgotten(void)
{
	char address[32];

	note("192.0.2.1");
	for (unsigned i = 0; i < 32; i++) {
		now = moment_after(now, 10);
		snprintf(address, sizeof(address), "198.51.100.%u", i);
		note(address);
		CHECK(addresses_is_recent(&keeper, address, now));
	}
	CHECK(!addresses_is_recent(&keeper, "192.0.2.1", now));
	CHECK(addresses_is_recent(&keeper, "198.51.100.0", now));
}

CHECK_CASES(an_address_that_nobody_had_has_left_no_trace,
    a_trace_lasts_for_some_seconds, the_oldest_of_many_is_forgotten)
