/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/report/time_span.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "lib/why.h"

#define DAY_S 86400

/*
 * Parses a number of at most ndigits digits. Returns the text after it, or
 * NULL.
 */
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
		    to != NULL ? _("later than --to") : _("in the future"));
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

/*
 * How far into a line a timestamp is searched for, because log_line_prefix can
 * put other fields before it.
 */
#define PREFIX_MAX 64
#define DAY_S      86400

/*
 * Returns true if the text begins with the pattern, in which 9 matches a digit,
 * and ? any character.
 */
static bool
fits(const char *text, size_t n, const char *pattern)
{
	for (size_t i = 0; pattern[i] != '\0'; i++)
		if (i == n ||
		    (pattern[i] == '9'
			    ? !isdigit((unsigned char)text[i])
			    : pattern[i] != '?' && pattern[i] != text[i]))
			return false;
	return true;
}

static int
two_digits(const char *text)
{
	return (isdigit((unsigned char)text[0]) ? (text[0] - '0') * 10 : 0) +
	       text[1] - '0';
}

static void
parse_clock(const char *text, struct tm *tm)
{
	tm->tm_mday = two_digits(text);
	tm->tm_hour = two_digits(text + 3);
	tm->tm_min = two_digits(text + 6);
	tm->tm_sec = two_digits(text + 9);
}

/* Parses the timestamp of a log line. tm_year is 0 if it has no year. */
static bool
parse(const char *line, size_t n, struct tm *ret_tm)
{
	static const char months[] = "JanFebMarAprMayJunJulAugSepOctNovDec";

	*ret_tm = (struct tm){ .tm_isdst = -1 };
	if (n == 0 || isspace((unsigned char)line[0]))
		return false;
	if (fits(line, n, "??? ?9 99:99:99"))
		for (size_t month = 0; month < 12; month++)
			if (memcmp(line, months + 3 * month, 3) == 0) {
				ret_tm->tm_mon = (int)month;
				parse_clock(line + 4, ret_tm);
				return true;
			}
	for (size_t i = 0; i < n && i < PREFIX_MAX; i++)
		if (fits(line + i, n - i, "2999-99-99?99:99:99")) {
			ret_tm->tm_year = two_digits(line + i) * 100 +
					  two_digits(line + i + 2) - 1900;
			ret_tm->tm_mon = two_digits(line + i + 5) - 1;
			parse_clock(line + i + 8, ret_tm);
			return true;
		}
	return false;
}

bool
time_span_line_has_time(const char *line, size_t n)
{
	struct tm tm;

	return parse(line, n, &tm);
}

static time_t
seconds_of(struct tm tm, time_t written)
{
	struct tm last;

	if (tm.tm_year == 0) {
		written += DAY_S;
		if (localtime_r(&written, &last) != NULL)
			tm.tm_year = last.tm_year - (tm.tm_mon > last.tm_mon);
	}
	return mktime(&tm);
}

static size_t
next_line(const char *text, size_t n, size_t at)
{
	const char *end = memchr(text + at, '\n', n - at);

	return end != NULL ? (size_t)(end - text) + 1 : n;
}

/*
 * Shortens *found to its last "limit" bytes, beginning with a whole entry. A
 * partial entry could begin with a password whose keyword was cut off.
 */
static void
cut(const char *text, struct log_span *found, size_t limit, bool has_times)
{
	size_t at = next_line(text, found->end, found->end - limit - 1);

	while (at < found->end) {
		size_t next = next_line(text, found->end, at);

		if (has_times ? time_span_line_has_time(text + at, next - at)
			      : !isspace((unsigned char)text[at]))
			break;
		at = next;
	}
	found->begin = at;
	found->is_cut = true;
}

struct log_span
time_span_find_in_log(const char *text, size_t n, struct time_span span,
    time_t written, size_t limit)
{
	struct log_span found = { 0 };
	bool has_times = false, is_inside = false;

	for (size_t at = 0, next; at < n; at = next) {
		struct tm tm;

		next = next_line(text, n, at);
		if (parse(text + at, next - at, &tm)) {
			time_t when = seconds_of(tm, written);

			has_times = true;
			is_inside = when >= span.from && when <= span.to;
		}
		if (is_inside && found.end == 0)
			found.begin = at;
		if (is_inside)
			found.end = next;
	}
	if (!has_times)
		found.end = n;
	if (found.end - found.begin > limit)
		cut(text, &found, limit, has_times);
	return found;
}
