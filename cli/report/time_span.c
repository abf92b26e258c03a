/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/report/time_span.h"

#include <stdlib.h>
#include <string.h>

#include "lib/why.h"

#define DAY_S 86400

/* Returns what follows a number of at most ndigits, or NULL. */
static const char *
parse_number(const char *text, size_t ndigits, time_t *ret_number)
{
	size_t n = strspn(text, "0123456789");

	if (n == 0 || n > ndigits)
		return NULL;
	*ret_number = (time_t)strtoll(text, NULL, 10);
	return text + n;
}

static bool
parse_duration(const char *text, time_t *ret_seconds)
{
	static const char units[] = "smhd";
	static const time_t seconds[] = { 1, 60, 3600, DAY_S };
	const char *unit = parse_number(text, 6, ret_seconds);

	if (unit == NULL || strlen(unit) != 1 || strchr(units, *unit) == NULL)
		return false;
	*ret_seconds *= seconds[strchr(units, *unit) - units];
	return *ret_seconds > 0;
}

static bool
parse_time(const char *text, time_t now, time_t *ret_time)
{
	static const char *const formats[] = { "%Y-%m-%d %H:%M:%S",
		"%Y-%m-%dT%H:%M:%S", "%Y-%m-%d %H:%M", "%Y-%m-%dT%H:%M",
		"%Y-%m-%d", "%H:%M:%S", "%H:%M" };
	const char *end;
	struct tm today;

	if (text[0] == '@') {
		end = parse_number(text + 1, 10, ret_time);
		return end != NULL && *end == '\0';
	}
	if (localtime_r(&now, &today) == NULL)
		return false;
	for (size_t i = 0; i < sizeof(formats) / sizeof(formats[0]); i++) {
		struct tm tm = { .tm_year = today.tm_year,
			.tm_mon = today.tm_mon,
			.tm_mday = today.tm_mday,
			.tm_isdst = -1 };
		int day;

		end = strptime(text, formats[i], &tm);
		if (end == NULL || *end != '\0')
			continue;
		/* mktime() would turn February 30 into a day in March. */
		day = tm.tm_mday;
		*ret_time = mktime(&tm);
		return *ret_time >= 0 && tm.tm_mday == day;
	}
	return false;
}

static bool
refuse_time(const char *option, const char *text, struct why *why)
{
	return why_fail(why,
	    "%s takes a time such as \"2026-12-25 18:30\" or 18:30, not \"%.64s\"",
	    option, text);
}

bool
time_span_parse(const char *since, const char *from, const char *to, time_t now,
    struct time_span *ret_span, struct why *why)
{
	struct time_span span = { .to = now };
	time_t duration = DAY_S;

	if (since != NULL && (from != NULL || to != NULL))
		return why_fail(why, "give either --since, or --from and --to");
	if (since != NULL && !parse_duration(since, &duration))
		return why_fail(why,
		    "--since takes a duration such as 30m, 2h or 7d, not \"%.64s\"",
		    since);
	if (to != NULL && !parse_time(to, now, &span.to))
		return refuse_time("--to", to, why);
	span.from = span.to > duration ? span.to - duration : 0;
	if (from != NULL && !parse_time(from, now, &span.from))
		return refuse_time("--from", from, why);
	if (span.from > span.to)
		return why_fail(why, "--from is %s",
		    to != NULL ? "later than --to" : "in the future");
	*ret_span = span;
	return true;
}

const char *
time_span_text(time_t when, char ret_text[TIME_SPAN_TEXT_MAX])
{
	struct tm tm;

	if (localtime_r(&when, &tm) == NULL ||
	    strftime(
		ret_text, TIME_SPAN_TEXT_MAX, "%Y-%m-%d %H:%M:%S %z", &tm) == 0)
		strcpy(ret_text, "?");
	return ret_text;
}
