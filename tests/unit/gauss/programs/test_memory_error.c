/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/faults.h"

#include <string.h>

#include "tests/unit/check.h"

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

CHECK_CASES(a_server_that_failed_memory_ended_is_known_by_its_report,
    an_error_that_the_kernel_reports_is_believed,
    one_before_the_server_s_time_is_over,
    what_a_program_writes_into_the_kernel_s_log_is_not_its_word,
    a_page_that_is_retired_before_it_fails_is_no_error, long_words_are_cut)
