/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The steps of a pause, alone and in a world of three nodes: the first has the
 * primary, updates are cut short anywhere, and views change.  A majority
 * without the primary's node may promote only if the primary's leases count.
 */
#include "keeper/core/record/pause.h"

#include <string.h>

#include "keeper/core/record/record.h"
#include "tests/unit/check.h"

#define N      3
#define ALL    7u
#define BIT(i) (1u << (i))
#define STATES (1u << 22)

static struct record record;

static void
begin(void)
{
	memset(&record, 0, sizeof(record));
}

static void
a_pause_comes_and_goes_by_a_step_between(void)
{
	begin();
	CHECK_EQ(pause_next(&record), PAUSE_STAYS);
	pause_order(&record, PAUSE_BY_PERSON, true);
	CHECK(record.paused && !pause_frees_leases(&record));
	CHECK_EQ(pause_next(&record), PAUSE_FREES);
	pause_advance(&record);
	CHECK(record.paused && pause_frees_leases(&record));
	CHECK_EQ(pause_next(&record), PAUSE_STAYS);
	pause_order(&record, PAUSE_BY_PERSON, false);
	CHECK(record.paused && !pause_frees_leases(&record));
	CHECK_EQ(pause_next(&record), PAUSE_ENDS);
	pause_advance(&record);
	CHECK(!record.paused && IS_EQ(record.marks, 0));
}

static void
the_end_of_maintenance_leaves_a_persons_pause_as_it_is(void)
{
	begin();
	pause_order(&record, PAUSE_BY_PERSON, true);
	pause_advance(&record);
	pause_order(&record, PAUSE_BY_MAINTENANCE, true);
	CHECK(pause_frees_leases(&record));
	pause_order(&record, PAUSE_BY_MAINTENANCE, false);
	CHECK(pause_frees_leases(&record));
	CHECK(pause_is_ordered(&record, PAUSE_BY_PERSON));
	CHECK(!pause_is_ordered(&record, PAUSE_BY_MAINTENANCE));
}

static void
a_pause_of_an_earlier_release_is_a_persons(void)
{
	begin();
	record.paused = true;
	CHECK(pause_is_ordered(&record, PAUSE_BY_PERSON));
	CHECK(pause_frees_leases(&record));
	/* And it allows promotions again without a look at the marks. */
	pause_order(&record, PAUSE_BY_MAINTENANCE, true);
	record.paused = false;
	CHECK(!pause_is_ordered(&record, PAUSE_BY_MAINTENANCE));
	CHECK_EQ(pause_next(&record), PAUSE_TIDIES);
	pause_advance(&record);
	CHECK_EQ(record.marks, 0);
}

/* The world. */

struct disk {
	unsigned char paused, marks, age;
};

struct world {
	struct disk disks[N];
	struct disk update;   /* under way in the view */
	unsigned char view;   /* its members; 0: none is active */
	unsigned char stored; /* who has the update */
	unsigned char is_under_way;
};

static unsigned char seen[STATES];
static struct world queue[STATES];
static unsigned nqueue;
static bool has_step_between;
static bool is_lost; /* the address is on two nodes */

/* Only the order of the ages counts. */
static void
make_young(struct world *world)
{
	unsigned ages[N] = { 0 };

	for (unsigned i = 0; i < N; i++)
		for (unsigned j = 0; j < N; j++)
			if (world->disks[j].age < world->disks[i].age)
				ages[i]++;
	for (unsigned i = 0; i < N; i++)
		world->disks[i].age = (unsigned char)ages[i];
}

static unsigned
number_of(const struct disk *disk)
{
	if (disk->paused == 0)
		return 0;
	return disk->marks == 0 ? 1 : disk->marks == 4 ? 2 : 3;
}

static struct record
record_of(const struct disk *disk)
{
	return (
	    struct record){ .paused = disk->paused != 0, .marks = disk->marks };
}

static void
visit(struct world next)
{
	unsigned key = next.view | (unsigned)next.stored << 3;

	make_young(&next);
	for (unsigned i = 0; i < N; i++)
		key = key << 4 | number_of(&next.disks[i]) << 2 |
		      next.disks[i].age;
	key = key << 3 | (next.is_under_way ? 1 + number_of(&next.update) : 0);
	if (seen[key] != 0)
		return;
	seen[key] = 1;
	queue[nqueue++] = next;
}

static void
judge(const struct world *world)
{
	struct record primary = record_of(&world->disks[0]);

	for (unsigned i = 1; i < N; i++)
		if ((world->view & BIT(i)) != 0 && (world->view & 1) == 0 &&
		    !world->is_under_way && !world->disks[i].paused)
			is_lost |= pause_frees_leases(&primary);
}

/* The newest record of the members; on the disks of some of them, or of all. */
static void
change_view(const struct world *world)
{
	for (unsigned members = 3; members <= ALL; members++) {
		struct disk newest = { .age = 0 };
		bool has_newest = false;

		if (members == 4)
			continue;
		for (unsigned i = 0; i < N; i++)
			if ((members & BIT(i)) != 0 &&
			    (!has_newest || world->disks[i].age > newest.age)) {
				newest = world->disks[i];
				has_newest = true;
			}
		newest.age = N;
		for (unsigned some = 1; some <= members; some++) {
			struct world next = *world;

			if ((some & ~members) != 0)
				continue;
			for (unsigned i = 0; i < N; i++)
				if ((some & BIT(i)) != 0)
					next.disks[i] = newest;
			next.view =
			    some == members ? (unsigned char)members : 0;
			next.is_under_way = next.stored = 0;
			visit(next);
		}
	}
}

static void
ask(const struct world *world, struct record asked)
{
	struct world next = *world;

	next.update =
	    (struct disk){ asked.paused, (unsigned char)asked.marks, N };
	next.is_under_way = 1;
	visit(next);
}

static void
begin_update(const struct world *world)
{
	struct record now = { 0 }, next;

	for (unsigned i = 0; i < N; i++)
		if ((world->view & BIT(i)) != 0)
			now = record_of(&world->disks[i]);
	if (!has_step_between) {
		/* As if whoever orders it did all at once. */
		next = now;
		next.paused = !now.paused;
		if (now.paused == 0 || (world->view & 1) != 0)
			ask(world, next);
		return;
	}
	next = now;
	pause_order(
	    &next, PAUSE_BY_PERSON, !pause_is_ordered(&now, PAUSE_BY_PERSON));
	ask(world, next);
	next = now;
	pause_advance(&next);
	if (pause_next(&now) == PAUSE_FREES ||
	    (pause_next(&now) == PAUSE_ENDS && (world->view & 1) != 0))
		ask(world, next);
}

static void
store(const struct world *world)
{
	for (unsigned i = 0; i < N; i++) {
		struct world next = *world;

		if ((world->view & ~world->stored & BIT(i)) == 0)
			continue;
		next.disks[i] = world->update;
		next.stored |= (unsigned char)BIT(i);
		if (next.stored == next.view)
			next.is_under_way = next.stored = 0;
		visit(next);
	}
}

static bool
finds_loss(void)
{
	struct world first = { .view = ALL };

	memset(seen, 0, sizeof(seen));
	nqueue = 0;
	is_lost = false;
	visit(first);
	for (unsigned i = 0; i < nqueue && !is_lost; i++) {
		struct world world = queue[i];

		judge(&world);
		change_view(&world);
		if (world.is_under_way)
			store(&world);
		else if (world.view != 0)
			begin_update(&world);
	}
	return is_lost;
}

static void
whatever_is_cut_short_nobody_promotes_beside_a_primary_without_lease(void)
{
	has_step_between = true;
	CHECK(!finds_loss());
	CHECK_GT(nqueue, 1000);
	has_step_between = false;
	CHECK(finds_loss());
}

CHECK_CASES(a_pause_comes_and_goes_by_a_step_between,
    the_end_of_maintenance_leaves_a_persons_pause_as_it_is,
    a_pause_of_an_earlier_release_is_a_persons,
    whatever_is_cut_short_nobody_promotes_beside_a_primary_without_lease)
