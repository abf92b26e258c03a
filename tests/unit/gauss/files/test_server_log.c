/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/server_log.h"

#include <string.h>

#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static bool
finds(const char *log, const char *words)
{
	char text[2048], found[128] = "";

	snprintf(text, sizeof(text), "%s", log);
	if (!server_log_find_error(text, found, sizeof(found)))
		return IS_EQ(words[0], '\0');
	return IS_STR(found, words);
}

static void
the_last_thing_that_ended_the_server_is_found(void)
{
	CHECK(finds("2026-11-21 10:00:00 x 1 FATAL:  first\n"
		    "2026-11-21 10:00:01 x 1 LOG:  later\n"
		    "2026-11-21 10:00:02 x 1 PANIC:  could not write to file: "
		    "No space left on device\n",
	    "could not write to file: No space left on device"));
}

static void
what_a_single_connection_was_told_is_not(void)
{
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
	CHECK(finds("10:00:00.000 5f.1 [unknown] 140 [unknown] 0 dn 53100  0 "
		    "[BACKEND] \u81f4\u547d\u9519\u8bef:  \u78c1\u76d8\n"
		    "10:00:01.000 5f.1 [unknown] 140 [unknown] 0 dn 57P03  0 "
		    "[BACKEND] \u81f4\u547d\u9519\u8bef:  \u542f\u52a8\n"
		    "10:00:02.000 5f.1 [unknown] 140 [unknown] 0 dn 00000  0 "
		    "[BACKEND] \u65e5\u5fd7:  \u5b8c\n",
	    "\u78c1\u76d8"));
	CHECK(finds("1 \u81f4\u547d\u9519\u8bef:  53100: \u78c1\u76d8\n",
	    "\u78c1\u76d8"));
	CHECK(finds("1 \u81f4\u547d\u9519\u8bef:  57P01: \u78c1\u76d8\n", ""));
}

static void
long_words_are_cut(void)
{
	char log[600] = "FATAL: ", text[700], found[16];

	memset(log + 7, 'x', 500);
	strcpy(text, log);
	CHECK(server_log_find_error(text, found, sizeof(found)));
	CHECK_EQ(strlen(found), sizeof(found) - 1);
}

/* log_directory may be any directory. */
static void
a_log_that_the_owner_may_not_read_is_not_read_for_him(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = scratch_instance(&scratch);
	const struct timespec since = { 0 };
	char directory[PATH_MAX], text[PATH_MAX + 32], found[256] = "";

	snprintf(directory, sizeof(directory), "%s/log", scratch.root);
	snprintf(text, sizeof(text), "log_directory = '%s'\n", directory);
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
	CHECK(finds(
	    "1 LOG:  could not open file \"pg_xlog/07\": Permission denied\n"
	    "1 LOG:  invalid checkpoint record\n"
	    "1 PANIC:  could not locate a checkpoint\n",
	    "could not locate a checkpoint, after: could not open file \"pg_xlog/07\": Permission denied"));
	CHECK(finds("1 LOG:  could not open file \"a\"\n1 FATAL:  bad \"b\"\n",
	    "bad \"b\""));
}

CHECK_CASES(the_file_behind_a_fatal_message_is_named,
    a_log_that_the_owner_may_not_read_is_not_read_for_him,
    the_last_thing_that_ended_the_server_is_found,
    what_a_single_connection_was_told_is_not,
    a_server_that_speaks_chinese_is_understood, long_words_are_cut)
