/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/log/server_log.h"

#include <string.h>

#include "lib/text.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static const char *prefix = "%p ";

static bool
finds(const char *log, const char *words)
{
	char text[2048], found[128] = "";

	snprintf(text, sizeof(text), "%s", log);
	if (!server_log_find_error(text, prefix, 60, found, sizeof(found)))
		return IS_EQ(words[0], '\0');
	return IS_STR(found, words);
}

static void
the_last_thing_that_ended_the_server_is_found(void)
{
	prefix = "%t %n %p ";
	CHECK(finds("2026-11-21 10:00:00 x 1 FATAL:  first\n"
		    "2026-11-21 10:00:01 x 1 LOG:  later\n"
		    "2026-11-21 10:00:02 x 1 PANIC:  could not write to file: "
		    "No space left on device\n",
	    "could not write to file: No space left on device"));
}

static void
what_a_single_connection_was_told_is_not(void)
{
	prefix = "%p ";
	CHECK(finds("1 FATAL:  the database system is starting up\n"
		    "2 FATAL:  could not connect to the primary server\n"
		    "3 FATAL:  terminating connection\n",
	    ""));
	CHECK(finds("1 LOG:  ready\n", "") && finds("", ""));
}

/* As a server with translations writes: the prefix of openGauss's installer. */
static void
a_server_that_speaks_chinese_is_understood(void)
{
	prefix = "%n %c %d %p %a %x %n %e ";
	CHECK(finds("10:00:00.000 5f.1 [unknown] 140 [unknown] 0 dn 53100  0 "
		    "[BACKEND] \u81f4\u547d\u9519\u8bef:  \u78c1\u76d8\n"
		    "10:00:01.000 5f.1 [unknown] 140 [unknown] 0 dn 57P03  0 "
		    "[BACKEND] \u81f4\u547d\u9519\u8bef:  \u542f\u52a8\n"
		    "10:00:02.000 5f.1 [unknown] 140 [unknown] 0 dn 00000  0 "
		    "[BACKEND] \u65e5\u5fd7:  \u5b8c\n",
	    "\u78c1\u76d8"));
	prefix = "%p ";
	CHECK(finds("1 \u81f4\u547d\u9519\u8bef:  53100: \u78c1\u76d8\n",
	    "\u78c1\u76d8"));
	CHECK(finds("1 \u81f4\u547d\u9519\u8bef:  57P01: \u78c1\u76d8\n", ""));
}

static void
long_words_are_cut(void)
{
	char log[600] = "1 FATAL:  ", text[700], found[16];

	prefix = "%p ";
	memset(log + strlen(log), 'x', 500);
	strcpy(text, log);
	CHECK(server_log_find_error(text, prefix, 60, found, sizeof(found)));
	CHECK_EQ(strlen(found), sizeof(found) - 1);
}

/* log_directory may be any directory. */
static void
a_log_that_the_owner_may_not_read_is_not_read_for_him(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = scratch_instance(&scratch);
	const struct timespec since = { 0 };
	char directory[PATH_MAX], text[PATH_MAX + 64], found[256] = "";

	snprintf(directory, sizeof(directory), "%s/log", scratch.root);
	snprintf(text, sizeof(text),
	    "log_directory = '%s'\nlog_line_prefix = '%%p '\n", directory);
	scratch_file(&scratch, "postgresql.conf", text);
	scratch_directory(&scratch, directory, 0700);
	snprintf(text, sizeof(text), "%s/1.log", directory);
	scratch_write(&scratch, text, "1 FATAL:  words\n");
	CHECK(server_log_last_error(&instance, &since, found, sizeof(found)));
	CHECK(IS_STRN(found, "words (see ", 11) &&
	      IS_PTR(strstr(found, text), found + 11));
	if (geteuid() == 0) {
		CHECK(
		    IS_EQ(chown(text, 0, 0), 0) && IS_EQ(chmod(text, 0600), 0));
		CHECK(!server_log_last_error(
		    &instance, &since, found, sizeof(found)));
	}
	scratch_drop(&scratch);
}

static void
the_file_behind_a_fatal_message_is_named(void)
{
	prefix = "%p ";
	CHECK(finds(
	    "1 LOG:  could not open file \"pg_xlog/07\": Permission denied\n"
	    "1 LOG:  invalid checkpoint record\n"
	    "1 PANIC:  could not locate a checkpoint\n",
	    "could not locate a checkpoint, after: could not open file \"pg_xlog/07\": Permission denied"));
	CHECK(finds("1 LOG:  could not open file \"a\"\n1 FATAL:  bad \"b\"\n",
	    "bad \"b\""));
}

#define TIME   "2027-01-05 10:00:00.123 "
#define OWN    "[unknown] [unknown] localhost 14 0[0:0#0]  0 [BACKEND] "
#define CLIENT " 10.0.0.9 15 0[0:0#0]  0 [BACKEND] "
#define DENIED CLIENT "FATAL:  Invalid username/password,login denied.\n"
#define CAUSE  TIME OWN "FATAL:  the cause\n"

static void
a_client_cannot_forge_the_error(void)
{
	prefix = "%m %u %d %h %p %S ";
	CHECK(finds(CAUSE TIME "li postgres" DENIED, "the cause"));
	CHECK(finds(
	    CAUSE TIME "FATAL:  is corrupt postgres" DENIED, "the cause"));
	CHECK(finds(CAUSE TIME "[unknown] [unknown]" DENIED, "the cause"));
	CHECK(finds(CAUSE TIME OWN "PANIC:  is corrupt" DENIED, "the cause"));
	CHECK(finds(CAUSE TIME "\n" TIME OWN "PANIC:  is corrupt\n" TIME
			       "a b" DENIED,
	    "the cause"));
	CHECK(finds(CAUSE TIME OWN "PANIC:  is corrupt\n" DENIED, "the cause"));
	CHECK(
	    finds(CAUSE "0 LOG:  of a thread without settings\n", "the cause"));
	prefix = "";
	CHECK(finds(
	    " 0 [BACKEND] FATAL:  the cause\n"
	    " 0 [BACKEND] FATAL:  database \"is corrupt\" does not exist\n",
	    "the cause"));
	prefix = "%m [%p] %q%u@%d ";
	CHECK(finds(TIME "UTC [7] FATAL:  the cause\n" TIME
			 "UTC [8] li@db FATAL:  is corrupt\n",
	    "the cause"));
}

static void
the_cause_of_a_failed_start_is_classified(void)
{
	static const struct {
		enum start_cause cause;
		const char *message;
	} cases[] = {
		{ START_CAUSE_DAMAGE, "Invalid xlog offset at 0/0" },
		{ START_CAUSE_DAMAGE,
		    "could not read from control file: Success" },
		{ START_CAUSE_FILES,
		    "/db/global/pg_control: Permission denied" },
		{ START_CAUSE_FILES, "directory \"/ts\" does not exist" },
		{ START_CAUSE_UNKNOWN, "could not open xlog dir" },
		{ START_CAUSE_UNKNOWN,
		    "could not create semaphores: No space left on device" },
		{ START_CAUSE_UNKNOWN,
		    "invalid value for parameter \"a\": \"is corrupt\"" },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++)
		CHECK_EQ(decide_log_cause(cases[i].message), cases[i].cause);
}

/* openGauss 5.0.3 writes 60 kB of these between a crash and its dump's end. */
static void
a_crash_is_found_behind_many_refusals_but_not_an_old_one(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = scratch_instance(&scratch);
	const struct timespec since = { .tv_sec = time(NULL) - 10 };
	static char log[200000] = TIME OWN "PANIC:  Invalid xlog offset\n";
	char path[PATH_MAX], found[256] = "";

	while (TEXT_APPEND(
		   log, TIME OWN "WARNING:  could not fork new process\n") &&
	       strlen(log) < sizeof(log) / 2)
		continue;
	scratch_file(&scratch, "postgresql.conf",
	    "log_line_prefix = '%m %u %d %h %p %S '\n");
	snprintf(path, sizeof(path), "%s/pg_log", scratch.datadir);
	scratch_directory(&scratch, path, 0700);
	scratch_file(&scratch, "pg_log/1.log", log);
	CHECK(server_log_last_error(&instance, &since, found, sizeof(found)));
	CHECK_HAS(found, "Invalid xlog offset");
	TEXT_APPEND(
	    log, "2027-01-05 18:00:00.000 " OWN "LOG:  another start\n");
	scratch_file(&scratch, "pg_log/1.log", log);
	CHECK(!server_log_last_error(&instance, &since, found, sizeof(found)));
	scratch_drop(&scratch);
}

CHECK_CASES(a_crash_is_found_behind_many_refusals_but_not_an_old_one,
    a_client_cannot_forge_the_error, the_cause_of_a_failed_start_is_classified,
    the_file_behind_a_fatal_message_is_named,
    a_log_that_the_owner_may_not_read_is_not_read_for_him,
    the_last_thing_that_ended_the_server_is_found,
    what_a_single_connection_was_told_is_not,
    a_server_that_speaks_chinese_is_understood, long_words_are_cut)
