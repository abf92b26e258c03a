/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/report/log_span.h"

#include <ctype.h>
#include <string.h>

/* log_line_prefix can put other fields before the time. */
#define PREFIX_MAX 64
#define DAY_S      86400

/* In the pattern, 9 is a digit, and ? any character. */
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
take_clock(const char *text, struct tm *tm)
{
	tm->tm_mday = two_digits(text);
	tm->tm_hour = two_digits(text + 3);
	tm->tm_min = two_digits(text + 6);
	tm->tm_sec = two_digits(text + 9);
}

/* tm_year is 0 if the line has no year. */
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
				take_clock(line + 4, ret_tm);
				return true;
			}
	for (size_t i = 0; i < n && i < PREFIX_MAX; i++)
		if (fits(line + i, n - i, "2999-99-99?99:99:99")) {
			ret_tm->tm_year = two_digits(line + i) * 100 +
					  two_digits(line + i + 2) - 1900;
			ret_tm->tm_mon = two_digits(line + i + 5) - 1;
			take_clock(line + i + 8, ret_tm);
			return true;
		}
	return false;
}

bool
log_span_has_time(const char *line, size_t n)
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

/* The rest of an entry could be a password without the word before it, so the
 * result begins with a whole entry. */
static void
cut(const char *text, struct log_span *found, size_t limit, bool has_times)
{
	size_t at = next_line(text, found->end, found->end - limit - 1);

	while (at < found->end) {
		size_t next = next_line(text, found->end, at);

		if (has_times ? log_span_has_time(text + at, next - at)
			      : !isspace((unsigned char)text[at]))
			break;
		at = next;
	}
	found->begin = at;
	found->is_cut = true;
}

struct log_span
log_span_find(const char *text, size_t n, struct time_span span, time_t written,
    size_t limit)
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
