/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/restore_result.h"

#include <stdlib.h>
#include <string.h>

#include "tests/unit/check.h"

#define NOON 1769860800 /* 2026-01-31 12:00:00 UTC */
#define HOUR 3600

static void
times_are_parsed_with_or_without_an_offset(void)
{
	static const struct {
		const char *text;
		time_t time;
	} rows[] = {
		{ "2026-01-31 12:00:00+00", NOON },
		{ "2026-01-31 20:00:00.123456+08\n", NOON },
		{ "2026-01-31 08:30:00 -03:30", NOON },
		{ "2026-01-31T12:00:00Z", NOON },
		{ "2026-01-31 12:00 utc", NOON },
		{ "2026-01-31 20:00:00", NOON },
		{ "2026-01-31", NOON - 20 * HOUR },
		{ "yesterday", 0 },
		{ "", 0 },
	};

	CHECK_EQ(setenv("TZ", "CST-8", 1), 0);
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++)
		CHECK_EQ(restore_target_parse_time(rows[i].text), rows[i].time);
}

static void
the_command_is_wrapped_once_however_often_the_recovery_starts(void)
{
	static const char own[] = "restore_command = 'cp /mnt/a/%f ''%p'''\r\n"
				  "recovery_target_time = '2026-01-31 12:00Z'";
	struct conf_setting command = { .name = "restore_command" };
	struct restore_target target;
	const char *wrapper;
	char text[1024];

	strcpy(text, own);
	for (int i = 0; i < 2; i++) {
		restore_target_parse(text, &target);
		CHECK_EQ(target.time, NOON);
		CHECK(
		    restore_target_add(&target, 77, false, text, sizeof(text)));
	}
	conf_file_parse(text, &command, 1);
	wrapper = strstr(command.value, "/gaussha/gaussha-archive ");
	CHECK(wrapper != NULL &&
	      IS_STR(strchr(wrapper, ' '),
		  " --before 77 /mnt/a/%f %p cp /mnt/a/%f '%p'"));
	restore_target_parse(text, &target);
	CHECK(IS_STRN(text, own, strlen(own)) &&
	      IS_EQ(strlen(text), sizeof(own)));
	CHECK(restore_target_add(&target, 0, false, text, sizeof(text)));
	CHECK(!HAS_STR(text, "--before") &&
	      HAS_STR(text, "pause_at_recovery_target = false"));
	CHECK(!restore_target_add(&target, 77, false, text, strlen(text) + 80));
}

static int64_t
exact_of(const char *command, const char *time, const char *more)
{
	struct restore_target target;
	char text[512];

	snprintf(text, sizeof(text),
	    "restore_command = '%s /a/%%f %%p'\nrecovery_target_time = '%s'\n%s",
	    command, time, more);
	restore_target_parse(text, &target);
	return target.exact_us != 0 ? target.exact_us - NOON * INT64_C(1000000)
				    : -1;
}

static void
only_a_certain_time_in_a_plain_archive_is_cut(void)
{
	const char *time = "2026-01-31 20:00:00.25+08";

	CHECK_EQ(exact_of("cp", time, ""), 250000);
	CHECK_EQ(exact_of("/usr/bin/cp -f", "2026-01-31 12:00Z", ""), 0);
	CHECK_EQ(
	    exact_of("cp", time, "recovery_target_inclusive = false"), 249999);
	CHECK_EQ(exact_of("cp", time, "recovery_target_xid = '7'"), -1);
	CHECK_EQ(exact_of("cp", "2026-01-31 12:00", ""), -1);
	CHECK_EQ(exact_of("unpack", time, ""), -1);
}

static void
the_server_gets_no_target_for_wal_that_is_cut(void)
{
	char text[1024] = "restore_command = 'cp /a/%f %p'\n"
			  "recovery_target_time = '2026-01-31 12:00Z'\n";
	struct conf_setting settings[] = { { .name = "restore_command" },
		{ .name = "recovery_target_time" } };
	struct restore_target target;

	restore_target_parse(text, &target);
	CHECK(restore_target_add(&target, 77, true, text, sizeof(text)));
	conf_file_parse(text, settings, 2);
	CHECK_HAS(settings[0].value, "/gaussha-archive --listed /a/%f %p");
	CHECK_HAS(settings[1].value, "9999");
	restore_target_parse(text, &target);
	CHECK_EQ(target.time, NOON);
}

static void
the_log_has_the_end_of_the_last_replay_from_the_archive(void)
{
	static const char *const lines[] = { "LOG:  redo done at 0/10\n",
		"LOG:  starting point-in-time recovery to 9999-01-01\n",
		"LOG:  redo done at 1/A0, end at 1/B0\n",
		"LOG:  redo done at 1/C0, end at 1/D0\n" };
	struct recovery_log log = { 0 };

	for (size_t i = 0; i < sizeof(lines) / sizeof(lines[0]); i++)
		restore_result_parse_line(lines[i], &log);
	CHECK_EQ(log.last_record.bytes, 0x1000000A0);
}

static void
the_log_says_how_far_the_recovery_came(void)
{
	struct recovery_log log = { 0 };

	restore_result_parse_line(
	    "LOG:  starting point-in-time recovery to 2026-01-31 20:00:00+08\n",
	    &log);
	CHECK(IS_EQ(log.target_s, NOON) && !log.has_stopped);
	restore_result_parse_line(
	    "LOG:  recovery stopping before commit of transaction 9, time 2026-01-31 20:00:05.5+08\n",
	    &log);
	restore_result_parse_line(
	    "LOG:  last completed transaction was at log time 2026-01-31 19:59:01.25+08\n",
	    &log);
	CHECK(log.has_stopped && IS_EQ(log.stop_s, NOON + 5));
	CHECK_STR(log.last_commit, "2026-01-31 19:59:01.25+08");
}

static void
the_log_has_the_replayed_files(void)
{
	static const char *const lines[] = {
		"LOG:  restored log file \"000000010000000000000009\" from archive\n",
		"LOG:  restored log file \"000000010000000000000008\" from archive\n",
		"LOG:  restored log file \"00000001000000000000000A\" from archive\n",
		"LOG:  restored log file \"00000002.history\" from archive\n",
	};
	struct recovery_log log = { 0 };

	for (size_t i = 0; i < sizeof(lines) / sizeof(lines[0]); i++)
		restore_result_parse_line(lines[i], &log);
	CHECK_STR(log.first_wal, "000000010000000000000008");
	CHECK_STR(log.last_wal, "00000001000000000000000A");
	CHECK(!log.was_stopped);
	restore_result_parse_line(
	    "LOG:  received fast shutdown request\n", &log);
	CHECK(log.was_stopped);
}

static void
the_last_error_is_classified(void)
{
	struct recovery_log log = { 0 };

	restore_result_parse_line("FATAL:  out of memory\n", &log);
	CHECK_EQ(log.cause, LOG_NO_MEMORY);
	restore_result_parse_line("PANIC:  invalid page in block 3\n", &log);
	restore_result_parse_line(
	    "FATAL:  the database system is starting up\n", &log);
	CHECK_EQ(log.cause, LOG_DAMAGED_PAGE);
	restore_result_parse_line(
	    "FATAL:  could not locate a checkpoint\n", &log);
	CHECK_EQ(log.cause, LOG_OTHER);
}

CHECK_CASES(the_last_error_is_classified, the_log_has_the_replayed_files,
    times_are_parsed_with_or_without_an_offset,
    the_command_is_wrapped_once_however_often_the_recovery_starts,
    only_a_certain_time_in_a_plain_archive_is_cut,
    the_server_gets_no_target_for_wal_that_is_cut,
    the_log_has_the_end_of_the_last_replay_from_the_archive,
    the_log_says_how_far_the_recovery_came)
