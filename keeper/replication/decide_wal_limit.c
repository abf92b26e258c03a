/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/decide_wal_limit.h"

/* openGauss keeps this much anyway, by the default of wal_keep_segments. */
#define LEAST_MB 256
/* The highest value that openGauss accepts, and its default. */
#define MOST_KB INT32_MAX
/* Our values are 1 kB short of a whole MB, like that default. Any other value
 * is an administrator's. So the value itself shows its origin. */
#define OUR_MARK 1023

static bool
is_limit_enabled(const struct wal_limit_facts *facts)
{
	return facts->percent != 0 && facts->wal.mb != 0 &&
	       facts->wal.limit_kb != 0;
}

/* Returns the space that the WAL could use: its own and the free one. */
static uint64_t
capacity_kb(const struct wal_limit_facts *facts)
{
	uint64_t mb = (uint64_t)facts->wal.mb + facts->wal.free_mb;

	if (facts->other_room_mb != 0 && facts->other_room_mb < mb)
		mb = facts->other_room_mb;
	return mb << 10;
}

static uint32_t
wanted_kb(const struct wal_limit_facts *facts)
{
	uint64_t mb = (capacity_kb(facts) >> 10) * facts->percent / 100;
	uint64_t kb = ((mb < LEAST_MB ? LEAST_MB : mb) << 10) - 1;

	return kb > MOST_KB ? MOST_KB : (uint32_t)kb;
}

uint32_t
decide_wal_limit_kb(const struct wal_limit_facts *facts)
{
	uint32_t present = facts->wal.limit_kb, wanted = wanted_kb(facts);
	bool fits = present < capacity_kb(facts);

	if (!is_limit_enabled(facts) || present == wanted)
		return 0;
	if (present % 1024 != OUR_MARK)
		return fits ? 0 : wanted;
	/* Free space changes all the time: ignore small differences. */
	return fits && present > wanted - wanted / 5 &&
		       present < (uint64_t)wanted + wanted / 10
		   ? 0
		   : wanted;
}

/* A subscriber would miss rows without its logical slot, and a rebuild may need
 * the slot of its node. */
bool
decide_wal_limit_drops(const struct wal_limit_facts *facts)
{
	uint32_t limit_kb = facts->wal.limit_kb, wanted = wanted_kb(facts);

	return is_limit_enabled(facts) && !facts->is_building &&
	       !facts->oldest.is_logical &&
	       facts->oldest.mb > (limit_kb > wanted ? limit_kb : wanted) >> 10;
}
