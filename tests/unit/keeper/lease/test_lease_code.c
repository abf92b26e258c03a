/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/lease/node_lease.h"

#include <string.h>

#include "fencing/lease.h"
#include "lib/wire.h"
#include "tests/unit/check.h"

static const struct lease_beat full = {
	.epoch = UINT64_C(0x123456789abcdef0),
	.number = 77,
	.lease_ms = 5000,
	.blind_ms = 1200,
	.is_urgent = true,
	.nechoes = 2,
	.echoes = { { 1, 5, 6, 7 }, { 3, 0, 0, 4000 } },
};

static void
a_beat_comes_out_as_it_went_in(void)
{
	unsigned char buf[LEASE_CODE_MAX];
	struct wire_packet packet;
	struct lease_beat beat;
	size_t n = lease_code_put(buf, sizeof(buf), &full);

	CHECK(IS_GT(n, 0) && IS_EQ(wire_open(buf, n, &packet), WIRE_GOOD));
	CHECK(lease_code_get(&packet, &beat));
	CHECK(IS_EQ(beat.epoch, full.epoch) && IS_EQ(beat.number, 77) &&
	      beat.is_urgent);
	CHECK(IS_EQ(beat.lease_ms, 5000) && IS_EQ(beat.blind_ms, 1200));
	CHECK(IS_EQ(beat.nechoes, 2) && IS_EQ(beat.echoes[0].number, 6) &&
	      IS_EQ(beat.echoes[1].node, 3) &&
	      IS_EQ(beat.echoes[1].left_ms, 4000));
}

static void
the_largest_fits(void)
{
	unsigned char buf[LEASE_CODE_MAX];
	struct lease_beat beat = full;

	beat.nechoes = LEASE_ECHOES_MAX;
	beat.nhashes = LEASE_HASHES_MAX;
	CHECK_GT(lease_code_put(buf, sizeof(buf), &beat), 0);
}

static void
what_is_cut_or_of_another_kind_is_none(void)
{
	unsigned char buf[LEASE_CODE_MAX];
	struct wire_packet packet;
	struct lease_beat beat;
	size_t n = lease_code_put(buf, sizeof(buf), &full);

	CHECK_EQ(wire_open(buf, n, &packet), WIRE_GOOD);
	packet.in.size--;
	CHECK(!lease_code_get(&packet, &beat));
	packet.in.size++;
	packet.kind = 33;
	CHECK(!lease_code_get(&packet, &beat));
}

CHECK_CASES(a_beat_comes_out_as_it_went_in, the_largest_fits,
    what_is_cut_or_of_another_kind_is_none)
