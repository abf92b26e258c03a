/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/core/record/pause.h"

#include "keeper/core/record/record.h"

#define LEASES_COUNT UINT32_C(4)

/*
 * Returns who has ordered the pause, as bits of enum pause_order. A paused
 * record without these bits means an administrator, because older GaussHA
 * versions know no other source.
 */
static uint32_t
orders(const struct record *record)
{
	if (!record->paused)
		return 0;
	return record->marks == 0 ? PAUSE_BY_PERSON
				  : record->marks & ~LEASES_COUNT;
}

static void
set_marks(struct record *record, uint32_t marks)
{
	record->paused = marks != 0;
	record->marks = marks == PAUSE_BY_PERSON ? 0 : marks;
}

bool
pause_is_ordered(const struct record *record, enum pause_order by)
{
	return (orders(record) & by) != 0;
}

bool
pause_frees_leases(const struct record *record)
{
	return record->paused && (record->marks & LEASES_COUNT) == 0;
}

void
pause_order(struct record *record, enum pause_order by, bool is_ordered)
{
	uint32_t next = orders(record);

	if (is_ordered == ((next & by) != 0))
		return;
	next = is_ordered ? next | by : next & ~(uint32_t)by;
	if (!pause_frees_leases(record) || next == 0)
		next |= LEASES_COUNT;
	set_marks(record, next);
}

enum pause_next
pause_next(const struct record *record)
{
	if (!record->paused)
		return record->marks == 0 ? PAUSE_STAYS : PAUSE_TIDIES;
	if (pause_frees_leases(record))
		return PAUSE_STAYS;
	return orders(record) == 0 ? PAUSE_ENDS : PAUSE_FREES;
}

void
pause_advance(struct record *record)
{
	if (pause_next(record) != PAUSE_STAYS)
		set_marks(record, orders(record));
}
