/* SPDX-License-Identifier: GPL-2.0-or-later */
/* 127.0.0.1 is on this host, and the addresses for documentation are not. */
#include "keeper/lease/addresses.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "tests/unit/check.h"

static char directory[] = "/tmp/gaussha-addresses-XXXXXX";
static struct moment now = { 1000000 };

static void
begin(void)
{
	addresses_init(directory);
	now = moment_after(now, 100000);
}

static unsigned
count(void)
{
	uint32_t marks[ADDRESSES_MAX];

	return addresses_hashes(marks);
}

static void
what_is_held_has_a_mark_until_it_is_left(void)
{
	uint32_t marks[ADDRESSES_MAX];

	begin();
	CHECK(!addresses_any());
	CHECK(addresses_hold("192.0.2.1", now));
	CHECK(addresses_hold("192.0.2.1", now));
	CHECK(addresses_hold("2001:db8::1", now));
	CHECK_EQ(addresses_hashes(marks), 2);
	CHECK_EQ(marks[0], addresses_hash("192.0.2.1"));
	CHECK_EQ(marks[1], addresses_hash("2001:db8::1"));
	CHECK_NE(marks[0], marks[1]);
	addresses_leave("192.0.2.1");
	addresses_leave("192.0.2.1");
	addresses_leave("");
	CHECK_EQ(count(), 1);
	addresses_leave("2001:db8::1");
	CHECK(!addresses_any());
}

static void
none_and_one_too_many_are_refused(void)
{
	char address[32];

	begin();
	CHECK(!addresses_hold("", now));
	for (int i = 0; i < ADDRESSES_MAX; i++) {
		snprintf(address, sizeof(address), "192.0.2.%d", i + 1);
		CHECK(addresses_hold(address, now));
	}
	CHECK(!addresses_hold("192.0.2.100", now));
	CHECK(addresses_hold("192.0.2.1", now));
	for (int i = 0; i < ADDRESSES_MAX; i++) {
		snprintf(address, sizeof(address), "192.0.2.%d", i + 1);
		addresses_leave(address);
	}
}

static void
a_successor_finds_what_was_held(void)
{
	begin();
	CHECK(addresses_hold("192.0.2.1", now));
	CHECK(addresses_hold("192.0.2.2", now));
	addresses_leave("192.0.2.1");
	addresses_init(directory);
	CHECK_EQ(count(), 1);
	addresses_leave("192.0.2.2");
	addresses_init(directory);
	CHECK(!addresses_any());
}

static char asked[128];

static bool
stays(const char *database)
{
	size_t n = strlen(asked);

	snprintf(asked + n, sizeof(asked) - n, "<%s>", database);
	return true;
}

static void
a_successor_knows_the_database_of_each(void)
{
	char path[64];

	begin();
	CHECK(addresses_hold("192.0.2.1", now));
	CHECK(addresses_hold("192.0.2.2", now));
	addresses_assign("192.0.2.1", "shop");
	addresses_assign("192.0.2.2", "stock");
	addresses_leave("192.0.2.2");
	CHECK(addresses_hold("192.0.2.2", now));
	addresses_init(directory);
	addresses_drop("a test", stays);
	CHECK_STR(asked, "<shop><>");
	CHECK(!addresses_are_dropped() && IS_EQ(count(), 2));
	addresses_leave("192.0.2.1");
	addresses_leave("192.0.2.2");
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
	CHECK(addresses_hold("192.0.2.1", now));
	CHECK(addresses_hold("127.0.0.1", now));
	addresses_tick(moment_after(now, 19000));
	CHECK_EQ(count(), 2);
	addresses_tick(moment_after(now, 25000));
	CHECK_EQ(count(), 1);
	addresses_leave("127.0.0.1");
	CHECK(!addresses_any());
}

static void
without_a_directory_nothing_is_kept(void)
{
	char path[64];

	what_is_held_has_a_mark_until_it_is_left();
	addresses_init(NULL);
	CHECK(addresses_hold("192.0.2.1", now));
	CHECK(addresses_any());
	addresses_init(directory);
	CHECK(!addresses_any());
	snprintf(path, sizeof(path), "%s/addresses", directory);
	CHECK_EQ(access(path, F_OK), 0);
	snprintf(path, sizeof(path), "%s/addresses.new", directory);
	CHECK_EQ(access(path, F_OK), 0);
}

/* Else whoever types a host's own address as a client's takes it away. */
static void
what_the_host_had_before_the_keeper_is_no_stray(void)
{
	addresses_init(NULL);
	CHECK(!addresses_strays("127.0.0.1"));
	CHECK(!addresses_strays("203.0.113.7"));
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
    without_a_directory_nothing_is_kept,
    what_the_host_had_before_the_keeper_is_no_stray)
