/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/faults.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "agents/opengauss/facts.h"
#include "tests/unit/check.h"

#define TRIES 5

static struct why why;

static struct agent_facts
with(enum disk_fault fault)
{
	struct agent_facts facts = { .presence = PROCESS_RUNNING };

	facts.disk.fault = fault;
	strcpy(facts.disk.mount, "/data");
	return facts;
}

static void
a_disk_that_is_written_is_nothing_to_speak_of(void)
{
	struct agent_facts facts = with(DISK_SOUND);

	CHECK(!decide_sick(&facts, TRIES, &why) && IS_EQ(why.text[0], '\0'));
}

static void
what_is_full_read_only_or_fails_is_sick_and_is_named(void)
{
	struct agent_facts facts = with(DISK_FULL);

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
	struct agent_facts facts = with(DISK_FULL);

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
	struct agent_facts facts = with(DISK_FULL);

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
	struct agent_facts facts = with(DISK_HANGS);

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
	facts.disk.fault = DISK_SOUND;
	CHECK_EQ(decide_sick_times(&facts, 4), 0);
}

static void
a_memory_error_is_sick_and_told(void)
{
	struct agent_facts facts = with(DISK_SOUND);

	strcpy(facts.memory_error, "UCE error at 7");
	CHECK(decide_sick(&facts, TRIES, &why));
	CHECK_STR(why.text, "the host has a memory error: UCE error at 7");
	facts = with(DISK_FULL);
	strcpy(facts.memory_error, "UCE error at 7");
	CHECK(decide_sick(&facts, TRIES, &why));
	CHECK_HAS(why.text, "is full");
}

#define MB (1024 * 1024)

static char datadir[] = "/tmp/test_temporary_files.XXXXXX";

static void
fill(const char *name, unsigned mb)
{
	static char page[MB];
	int fd = open(name, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);

	memset(page, 1, sizeof(page));
	CHECK_GE(fd, 0);
	for (unsigned i = 0; i < mb; i++)
		CHECK_EQ(write(fd, page, sizeof(page)), MB);
	CHECK_EQ(fsync(fd), 0);
	close(fd);
}

static void
only_files_of_queries_on_the_same_device_count(void)
{
	static const char *const directories[] = { "base", "base/pgsql_tmp",
		"base/1", "pg_tblspc", "pg_tblspc/7", "pg_tblspc/7/PG_n1",
		"pg_tblspc/7/PG_n1/pgsql_tmp" };
	struct stat st;

	CHECK(mkdtemp(datadir) != NULL && IS_EQ(chdir(datadir), 0));
	CHECK_EQ(stat(datadir, &st), 0);
	CHECK_EQ(faults_temporary_mb(datadir, st.st_dev), 0);
	for (unsigned i = 0; i < 7; i++)
		CHECK_EQ(mkdir(directories[i], 0700), 0);
	fill("base/1/table", 4);
	fill("base/pgsql_tmp/pgsql_tmp1.0", 2);
	fill("pg_tblspc/7/PG_n1/pgsql_tmp/pgsql_tmp1.1", 3);
	CHECK_EQ(faults_temporary_mb(datadir, st.st_dev), 5);
	CHECK_EQ(faults_temporary_mb(datadir, st.st_dev + 1), 0);
	(void)unlink("base/1/table");
	(void)unlink("base/pgsql_tmp/pgsql_tmp1.0");
	(void)unlink("pg_tblspc/7/PG_n1/pgsql_tmp/pgsql_tmp1.1");
	for (unsigned i = 7; i-- > 0;)
		(void)rmdir(directories[i]);
	CHECK_EQ(rmdir(datadir), 0);
}

static bool
finds(const char *record, const char *words)
{
	char found[128] = "";

	if (!faults_memory_error_in_record(record, 100, found, sizeof(found)))
		return words == NULL && IS_EQ(found[0], '\0');
	return words != NULL && IS_STR(found, words);
}

#define FAILURE "Memory failure: 0x1a2b: recovery action for dirty LRU page: "

static void
an_error_that_the_kernel_reports_is_believed(void)
{
	CHECK(finds("3,1204,100000001,-;" FAILURE "Failed\n",
	    "recovery action for dirty LRU page: Failed"));
	CHECK(finds("3,1204,100000001,-,caller=T12;" FAILURE
		    "Recovered\n SUBSYSTEM=memory\n",
	    "recovery action for dirty LRU page: Recovered"));
}

static void
one_before_the_server_s_time_is_over(void)
{
	CHECK(finds("3,1204,99999999,-;" FAILURE "Failed\n", NULL));
}

/* A program's record has the facility of its caller, at least 1. */
static void
what_a_program_writes_into_the_kernel_s_log_is_not_its_word(void)
{
	CHECK(finds("11,1204,100000001,-;" FAILURE "Failed\n", NULL));
	CHECK(finds("6,1204,100000001,-;x[7]: segfault: " FAILURE "\n", NULL));
	CHECK(finds(FAILURE, NULL));
	CHECK(finds("", NULL));
}

static void
a_page_that_is_retired_before_it_fails_is_no_error(void)
{
	CHECK(finds("6,1204,100000001,-;Memory failure: soft offline: 0x1a2b: "
		    "page migration failed\n",
	    NULL));
	CHECK(finds("6,1204,100000001,-;Memory failure: 0x1a2b: already "
		    "hardware poisoned\n",
	    NULL));
}

static void
long_words_are_cut(void)
{
	char found[16];

	CHECK(faults_memory_error_in_record("3,1204,100000001,-;" FAILURE
					    "Failed\n",
	    100, found, sizeof(found)));
	CHECK_STR(found, "recovery action");
}

/* As openGauss 3.0 to 7.0 begin it. */
static bool
ended(const char *heading, const char *signal, const char *words)
{
	char report[1024], found[64];

	snprintf(report, sizeof(report),
	    "FFIC start time: 1764064800\n"
	    "A fatal error occurred at pc = 0x55d0c8a1b2c3\n"
	    "pid = 4711, tid = 4793\n\n"
	    "====== GaussDB Version ======\n (openGauss 6.0.2 build 1)\n\n"
	    "%s\n%s\n\n======= Call stack ====== \n"
	    "si_signo = 7 (SIGBUS), si_code = 4,si_addr = 0x1\n",
	    heading, signal);
	if (!faults_memory_error_ended(report, found, sizeof(found)))
		return words == NULL && IS_EQ(found[0], '\0');
	return words != NULL && IS_STR(found, words);
}

static void
a_server_that_failed_memory_ended_is_known_by_its_report(void)
{
	static const char now[] = "====== Fatal signal info ====== ",
			  before[] = "Fatal signal info: ";

	CHECK(ended(now, "si_signo = 7 (SIGBUS), si_code = 4,si_addr = 0x7f00",
	    "SIGBUS, BUS_MCEERR_AR, at 0x7f00"));
	CHECK(
	    ended(before, "si_signo = 7 (SIGBUS), si_code = 5,si_addr = (nil)",
		"SIGBUS, BUS_MCEERR_AO, at (nil)"));
	/* A file that was cut under its mapping, and a fault of the program. */
	CHECK(ended(
	    now, "si_signo = 7 (SIGBUS), si_code = 2,si_addr = 0x1", NULL));
	CHECK(ended(
	    now, "si_signo = 11 (SIGSEGV), si_code = 4,si_addr = 0x1", NULL));
	CHECK(ended(now, "si_signo = 6 (SIGABRT), si_code = -6", NULL));
}

CHECK_CASES(a_disk_that_is_written_is_nothing_to_speak_of,
    what_is_full_read_only_or_fails_is_sick_and_is_named,
    a_primary_with_a_full_disk_is_sick_only_after_so_many_times,
    a_primary_stays_where_temporary_files_fill_the_disk,
    a_slow_disk_is_told_at_once_and_sick_only_after_so_many_times,
    a_memory_error_is_sick_and_told,
    only_files_of_queries_on_the_same_device_count,
    a_server_that_failed_memory_ended_is_known_by_its_report,
    an_error_that_the_kernel_reports_is_believed,
    one_before_the_server_s_time_is_over,
    what_a_program_writes_into_the_kernel_s_log_is_not_its_word,
    a_page_that_is_retired_before_it_fails_is_no_error, long_words_are_cut)
