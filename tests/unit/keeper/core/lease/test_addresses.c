/* SPDX-License-Identifier: GPL-2.0-or-later */
/* 127.0.0.1 is on this host, and the addresses for documentation are not. */
#include "keeper/core/lease/addresses.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "keeper/core/record/pause.h"
#include "tests/unit/check.h"
#include "tests/unit/lone_keeper.h"

static struct keeper keeper;

static char directory[] = "/tmp/gaussha-addresses-XXXXXX";
static struct moment now = { 1000000 };

static void
restart(const char *with)
{
	lone_keeper_init(&keeper, with);
	addresses_init(&keeper);
}

static void
begin(void)
{
	restart(directory);
	now = moment_after(now, 100000);
}

static unsigned
count(void)
{
	uint32_t marks[ADDRESSES_MAX];

	return addresses_hashes(&keeper, marks);
}

static void
what_is_held_has_a_mark_until_it_is_left(void)
{
	uint32_t marks[ADDRESSES_MAX];

	begin();
	CHECK(!addresses_any(&keeper));
	CHECK(addresses_hold(&keeper, "192.0.2.1", now));
	CHECK(addresses_hold(&keeper, "192.0.2.1", now));
	CHECK(addresses_hold(&keeper, "2001:db8::1", now));
	CHECK_EQ(addresses_hashes(&keeper, marks), 2);
	CHECK_EQ(marks[0], addresses_hash("192.0.2.1"));
	CHECK_EQ(marks[1], addresses_hash("2001:db8::1"));
	CHECK_NE(marks[0], marks[1]);
	addresses_leave(&keeper, "192.0.2.1");
	addresses_leave(&keeper, "192.0.2.1");
	addresses_leave(&keeper, "");
	CHECK_EQ(count(), 1);
	addresses_leave(&keeper, "2001:db8::1");
	CHECK(!addresses_any(&keeper));
}

static void
none_and_one_too_many_are_refused(void)
{
	char address[32];

	begin();
	CHECK(!addresses_hold(&keeper, "", now));
	for (int i = 0; i < ADDRESSES_MAX; i++) {
		snprintf(address, sizeof(address), "192.0.2.%d", i + 1);
		CHECK(addresses_hold(&keeper, address, now));
	}
	CHECK(!addresses_hold(&keeper, "192.0.2.100", now));
	CHECK(addresses_hold(&keeper, "192.0.2.1", now));
	for (int i = 0; i < ADDRESSES_MAX; i++) {
		snprintf(address, sizeof(address), "192.0.2.%d", i + 1);
		addresses_leave(&keeper, address);
	}
}

static void
a_successor_finds_what_was_held(void)
{
	begin();
	CHECK(addresses_hold(&keeper, "192.0.2.1", now));
	CHECK(addresses_hold(&keeper, "192.0.2.2", now));
	addresses_leave(&keeper, "192.0.2.1");
	restart(directory);
	CHECK_EQ(count(), 1);
	addresses_leave(&keeper, "192.0.2.2");
	restart(directory);
	CHECK(!addresses_any(&keeper));
}

static void
a_successor_knows_the_database_of_each(void)
{
	struct record *record = &keeper.databases.all[0].view.stored.record;

	char path[64];

	begin();
	CHECK(addresses_hold(&keeper, "192.0.2.1", now));
	CHECK(addresses_hold(&keeper, "192.0.2.2", now));
	addresses_assign(&keeper, "192.0.2.1", "shop");
	addresses_assign(&keeper, "192.0.2.2", "stock");
	addresses_leave(&keeper, "192.0.2.2");
	CHECK(addresses_hold(&keeper, "192.0.2.2", now));
	restart(directory);
	CHECK_STR(keeper.addresses.held[0].database, "shop");
	CHECK_STR(keeper.addresses.held[1].database, "");
	/* Both stay while a pause lets that database run here. */
	strcpy(keeper.databases.all[0].name, "shop");
	keeper.databases.n = 1;
	pause_order(record, PAUSE_BY_PERSON, true);
	while (pause_next(record) != PAUSE_STAYS)
		pause_advance(record);
	addresses_drop(&keeper, "a test", true);
	CHECK(!addresses_are_dropped(&keeper) && IS_EQ(count(), 2));
	addresses_leave(&keeper, "192.0.2.1");
	addresses_leave(&keeper, "192.0.2.2");
	snprintf(path, sizeof(path), "%s/address-databases", directory);
	CHECK_EQ(unlink(path), 0);
	snprintf(path, sizeof(path), "%s/address-databases.new", directory);
	CHECK_EQ(unlink(path), 0);
}

/* A start that was promised one has a while to add it. */
static void
what_is_on_no_interface_any_more_is_forgotten_after_a_while(void)
{
	begin();
	CHECK(addresses_hold(&keeper, "192.0.2.1", now));
	CHECK(addresses_hold(&keeper, "127.0.0.1", now));
	addresses_tick(&keeper, moment_after(now, 19000));
	CHECK_EQ(count(), 2);
	addresses_tick(&keeper, moment_after(now, 25000));
	CHECK_EQ(count(), 1);
	addresses_leave(&keeper, "127.0.0.1");
	CHECK(!addresses_any(&keeper));
}

static void
without_a_directory_nothing_is_stored(void)
{
	char path[64];

	what_is_held_has_a_mark_until_it_is_left();
	restart(NO_DIRECTORY);
	CHECK(addresses_hold(&keeper, "192.0.2.1", now));
	CHECK(addresses_any(&keeper));
	restart(directory);
	CHECK(!addresses_any(&keeper));
	snprintf(path, sizeof(path), "%s/addresses", directory);
	CHECK_EQ(access(path, F_OK), 0);
	snprintf(path, sizeof(path), "%s/addresses.new", directory);
	CHECK_EQ(access(path, F_OK), 0);
}

/* Else whoever types a host's own address as a client's takes it away. */
static void
what_the_host_had_before_the_keeper_is_no_stray(void)
{
	restart(NO_DIRECTORY);
	CHECK(!addresses_strays(&keeper, "127.0.0.1"));
	CHECK(!addresses_strays(&keeper, "203.0.113.7"));
}

static void
make_directory(void)
{
	CHECK(mkdtemp(directory) != NULL);
}

static void
remove_directory(void)
{
	char path[64];

	snprintf(path, sizeof(path), "%s/addresses", directory);
	(void)unlink(path);
	snprintf(path, sizeof(path), "%s/addresses.new", directory);
	(void)unlink(path);
	CHECK_EQ(rmdir(directory), 0);
}

CHECK_CASES_WITH(make_directory, remove_directory,
    what_is_held_has_a_mark_until_it_is_left, none_and_one_too_many_are_refused,
    a_successor_finds_what_was_held, a_successor_knows_the_database_of_each,
    what_is_on_no_interface_any_more_is_forgotten_after_a_while,
    without_a_directory_nothing_is_stored,
    what_the_host_had_before_the_keeper_is_no_stray)
