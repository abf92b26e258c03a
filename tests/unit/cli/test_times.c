/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/times.h"

#include <stdlib.h>
#include <unistd.h>

#include "lib/file.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

#define NOON   1769860800 /* 2026-01-31 12:00:00 UTC */
#define BERLIN "CET-1CEST,M3.5.0,M10.5.0/3"

/* Returns the time as the command shows it, or the error. */
static const char *
understand(const char *zone, const char *typed)
{
	static char text[TIMES_TEXT_MAX];
	static struct why why;
	struct timespec time;

	CHECK_EQ(setenv("TZ", zone, 1), 0);
	return times_parse(
		   typed, (struct timespec){ NOON, 250000999 }, &time, &why)
		   ? times_text(time, text)
		   : why.text;
}

static void
times_are_understood_as_people_type_them(void)
{
	static const char *const rows[][2] = {
		{ "2026-01-31 14:05:09.120300+08",
		    "2026-01-31 14:05:09.1203+08" },
		{ "2026-01-31 14:05:09,000001999",
		    "2026-01-31 14:05:09.000001+08" },
		{ "  2026/1/3   4:05 ", "2026-01-03 04:05:00+08" },
		{ "2026-01-31T06:05:09Z", "2026-01-31 14:05:09+08" },
		{ "2026-01-31 06:05 utc", "2026-01-31 14:05:00+08" },
		{ "2026-01-31 14:05 UTC+8", "2026-01-31 14:05:00+08" },
		{ "2026-01-31 14:05:09 CST", "2026-01-31 14:05:09+08" },
		{ "2026-01-31 02:35 -0330", "2026-01-31 14:05:00+08" },
		{ "2026-01-31 11:35+05:30", "2026-01-31 14:05:00+08" },
		{ "2026\u5e741\u670831\u65e5 14\uff1a05",
		    "2026-01-31 14:05:00+08" },
		{ "14:05", "2026-01-31 14:05:00+08" },
		{ "Today 14:05", "2026-01-31 14:05:00+08" },
		{ "yesterday 23:59:59", "2026-01-30 23:59:59+08" },
		{ "00:30+13", "2026-01-31 19:30:00+08" },
		{ "10 minutes ago", "2026-01-31 19:50:00+08" },
		{ "2h ago", "2026-01-31 18:00:00+08" },
		{ "now", "2026-01-31 20:00:00.25+08" },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++)
		CHECK_STR(understand("CST-8", rows[i][0]), rows[i][1]);
	CHECK_STR(understand("NST3:30", "8:00"), "2026-01-31 08:00:00-03:30");
}

static void
what_is_not_one_moment_is_refused(void)
{
	static const char *const rows[][2] = {
		{ "2026-01-31", "a whole day" },
		{ "yesterday", "a whole day" },
		{ "01/02/2026 12:00", "takes a time such as" },
		{ "26-01-02 12:00", "takes a time such as" },
		{ "12", "takes a time such as" },
		{ "12:00+25", "takes a time such as" },
		{ "12:00 13:00", "takes a time such as" },
		{ "10 months ago", "takes a time such as" },
		{ " ", "takes a time such as" },
		{ "2026-02-30 12:00", "there is no time" },
		{ "24:10", "there is no time" },
		{ "12:00:61", "there is no time" },
		{ "12:00 EST", "this node's time zone" },
		{ "12:00 Asia/Beijing", "14:00 Asia/Shanghai" },
		{ "2:30 pm", "from 0 to 23" },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++)
		CHECK_HAS(understand("CST-8", rows[i][0]), rows[i][1]);
}

static void
a_change_of_the_clocks_needs_the_zone(void)
{
	CHECK_HAS(understand(BERLIN, "2025-10-26 02:30"),
	    "give \"2025-10-26 02:30:00+02\" or \"2025-10-26 02:30:00+01\"");
	CHECK_STR(understand(BERLIN, "2025-10-26 02:30 CET"),
	    "2025-10-26 02:30:00+01");
	CHECK_STR(
	    understand(BERLIN, "2025-10-26 03:00"), "2025-10-26 03:00:00+01");
	CHECK_HAS(understand(BERLIN, "2025-03-30 02:30"), "set forward");
}

static void
a_zone_is_read_by_its_name(void)
{
	if (access("/usr/share/zoneinfo/Asia/Shanghai", R_OK) != 0)
		check_skip("the zones are not installed");
	CHECK_STR(understand("UTC0", "2026-01-31 14:05:09 Asia/Shanghai"),
	    "2026-01-31 06:05:09+00");
	CHECK_STR(understand("CST-8", "2025/07/01 12:00 europe/berlin"),
	    "2025-07-01 18:00:00+08");
	CHECK_HAS(understand("CST-8", "2025-10-26 02:30 Europe/Berlin"),
	    "came twice");
	CHECK_HAS(understand("CST-8", "2026-01-31 14:05 America"), "time zone");
	CHECK_HAS(
	    understand("CST-8", "2026-01-31 14:05 Asia/Nowhere"), "time zone");
}

static const char *
last_daily(const char *now, unsigned minute, const char *zone)
{
	static char text[TIMES_TEXT_MAX];
	struct timespec time = { 0 };

	CHECK(times_parse(now, time, &time, NULL));
	time.tv_sec = times_last_daily(time.tv_sec, minute, zone);
	return times_utc(time, text);
}

static void
a_daily_time_is_the_same_moment_on_all_nodes(void)
{
	CHECK_EQ(setenv("TZ", "PST8", 1), 0);
	CHECK_STR(last_daily("2026-01-31 18:00Z", 120, "CST-8"),
	    "2026-01-31 18:00:00+00");
	CHECK_STR(last_daily("2026-01-31 17:59Z", 120, "CST-8"),
	    "2026-01-30 18:00:00+00");
	CHECK_STR(last_daily("2026-01-31 00:00Z", 1439, "AAA12"),
	    "2026-01-30 11:59:00+00");
	CHECK_STR(
	    last_daily("2026-01-31 18:00Z", 120, ""), "2026-01-31 10:00:00+00");
}

static void
a_daily_time_comes_once_when_the_clocks_are_changed(void)
{
	CHECK_STR(last_daily("2026-03-29 01:29Z", 150, BERLIN),
	    "2026-03-28 01:30:00+00");
	CHECK_STR(last_daily("2026-03-29 12:00Z", 150, BERLIN),
	    "2026-03-29 01:30:00+00");
	CHECK_STR(last_daily("2026-03-30 00:30Z", 150, BERLIN),
	    "2026-03-30 00:30:00+00");
	CHECK_STR(last_daily("2026-10-25 00:30Z", 150, BERLIN),
	    "2026-10-25 00:30:00+00");
	CHECK_STR(last_daily("2026-10-26 01:29Z", 150, BERLIN),
	    "2026-10-25 00:30:00+00");
}

static const char *
local_zone(const char *tz)
{
	static char zone[64];

	CHECK_EQ(setenv("TZ", tz, 1), 0);
	times_local_zone(zone, sizeof(zone));
	return zone;
}

static void
the_local_zone_is_a_name_or_a_rule(void)
{
	struct scratch scratch = scratch_make();
	const char *path = PATH_OF("%s/localtime", scratch.datadir);

	CHECK_STR(local_zone(":Asia/Shanghai"), "Asia/Shanghai");
	CHECK_STR(local_zone("A keep=1"), "");
	CHECK_STR(local_zone(path), "UTC0");
	CHECK_EQ(symlink("../usr/share/zoneinfo/Europe/Berlin", path), 0);
	CHECK_STR(local_zone(path), "Europe/Berlin");
	CHECK_EQ(unlink(path), 0);
	scratch_file(&scratch, "localtime", "TZif2\n\1\n" BERLIN "\n");
	CHECK_STR(local_zone(path), BERLIN);
	scratch_drop(&scratch);
}

CHECK_CASES(a_daily_time_is_the_same_moment_on_all_nodes,
    a_daily_time_comes_once_when_the_clocks_are_changed,
    the_local_zone_is_a_name_or_a_rule, a_zone_is_read_by_its_name,
    times_are_understood_as_people_type_them, what_is_not_one_moment_is_refused,
    a_change_of_the_clocks_needs_the_zone)
