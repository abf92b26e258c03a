/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/faults.h"

#include <string.h>

#include "agents/opengauss/facts.h"
#include "tests/unit/check.h"

#define TRIES 5

static struct why why;

static struct facts
with(enum disk_trouble trouble)
{
	struct facts facts = { .presence = PROCESS_RUNNING };

	facts.disk.trouble = trouble;
	strcpy(facts.disk.mount, "/data");
	return facts;
}

static void
a_disk_that_is_written_is_nothing_to_speak_of(void)
{
	struct facts facts = with(DISK_SOUND);

	CHECK(!decide_sick(&facts, TRIES, &why) && IS_EQ(why.text[0], '\0'));
}

static void
what_is_full_read_only_or_fails_is_sick_and_is_named(void)
{
	struct facts facts = with(DISK_FULL);

	facts.disk.free_mb = 3;
	CHECK(decide_sick(&facts, TRIES, &why));
	CHECK_STR(why.text, "the file system on /data is full, 3 MB are left");
	facts = with(DISK_READ_ONLY);
	CHECK(decide_sick(&facts, TRIES, &why));
	CHECK_HAS(why.text, "/data is read-only");
	facts = with(DISK_FAILS);
	facts.disk.error = 5;
	CHECK(decide_sick(&facts, TRIES, &why));
	CHECK_HAS(why.text, "/data cannot be written (error 5)");
}

static void
a_primary_with_a_full_disk_is_sick_only_after_so_many_times(void)
{
	struct facts facts = with(DISK_FULL);

	facts.memory.last_role = ROLE_PRIMARY;
	CHECK(!decide_sick(&facts, TRIES, &why));
	CHECK_HAS(why.text, "/data is full");
	CHECK_EQ(decide_sick_times(&facts, 3), 4);
	facts.memory.hangs = TRIES - 1;
	CHECK(decide_sick(&facts, TRIES, &why));
	facts.memory.hangs = 0;
	facts.presence = PROCESS_ABSENT;
	CHECK(decide_sick(&facts, TRIES, &why));
}

static void
a_primary_stays_where_temporary_files_fill_the_disk(void)
{
	struct facts facts = with(DISK_FULL);

	facts.memory.last_role = ROLE_PRIMARY;
	facts.memory.hangs = 100;
	facts.disk.temporary_mb = 900;
	CHECK(!decide_sick(&facts, TRIES, &why));
	CHECK_HAS(why.text, "temporary files of queries take 900 MB");
	CHECK_EQ(decide_sick_times(&facts, 100), 0);
	facts.presence = PROCESS_ABSENT;
	CHECK(!decide_sick(&facts, TRIES, &why));
	facts.presence = PROCESS_RUNNING;
	facts.memory.last_role = ROLE_STANDBY;
	CHECK(decide_sick(&facts, TRIES, &why));
	facts.memory.last_role = ROLE_PRIMARY;
	facts.disk.temporary_mb = 10;
	CHECK(decide_sick(&facts, TRIES, &why));
}

static void
a_slow_disk_is_told_at_once_and_sick_only_after_so_many_times(void)
{
	struct facts facts = with(DISK_HANGS);

	CHECK(!decide_sick(&facts, TRIES, &why));
	CHECK_HAS(why.text, "(1 of 5 times in a row)");
	facts.memory.hangs = TRIES - 2;
	CHECK(!decide_sick(&facts, TRIES, &why));
	facts.memory.hangs = TRIES - 1;
	CHECK(decide_sick(&facts, TRIES, &why));
	facts.disk.is_new = true;
	CHECK(!decide_sick(&facts, TRIES, &why));
	CHECK_HAS(why.text, "(1 of 5 times in a row)");
	CHECK_EQ(decide_sick_times(&facts, 4), 1);
	facts.disk.trouble = DISK_SOUND;
	CHECK_EQ(decide_sick_times(&facts, 4), 0);
}

static void
a_memory_error_is_sick_and_told(void)
{
	struct facts facts = with(DISK_SOUND);

	strcpy(facts.memory_error, "UCE error at 7");
	CHECK(decide_sick(&facts, TRIES, &why));
	CHECK_STR(why.text, "the host has a memory error: UCE error at 7");
	facts = with(DISK_FULL);
	strcpy(facts.memory_error, "UCE error at 7");
	CHECK(decide_sick(&facts, TRIES, &why));
	CHECK_HAS(why.text, "is full");
}

CHECK_CASES(a_disk_that_is_written_is_nothing_to_speak_of,
    what_is_full_read_only_or_fails_is_sick_and_is_named,
    a_primary_with_a_full_disk_is_sick_only_after_so_many_times,
    a_primary_stays_where_temporary_files_fill_the_disk,
    a_slow_disk_is_told_at_once_and_sick_only_after_so_many_times,
    a_memory_error_is_sick_and_told)
