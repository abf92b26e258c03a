/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/times.h"

#include <ctype.h>
#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "lib/text.h"
#include "lib/why.h"

#define TYPED_MAX 96
#define HOUR_S    3600L
#define DAY_S     (24 * HOUR_S)
#define ZONES     "/usr/share/zoneinfo/"
#define DIGITS    "0123456789"

/*
 * Copies the text in lower case, and replaces the separators of a Chinese date
 * and time with ASCII ones.
 */
static bool
normalize(const char *text, char ret_text[TYPED_MAX])
{
	static const struct {
		const char *from;
		char to;
	} signs[] = { { "/", '-' }, { "\t", ' ' }, { "\u5e74", '-' },
		{ "\u6708", '-' }, { "\u65e5", ' ' }, { "\uff1a", ':' },
		{ "\u3000", ' ' }, { "\u00a0", ' ' } };
	size_t n = 0;

	while (*text != '\0' && n < TYPED_MAX - 1) {
		char next = (char)tolower((unsigned char)*text);
		size_t length = 1;

		for (size_t i = 0; i < sizeof(signs) / sizeof(signs[0]); i++)
			if (strncmp(text, signs[i].from,
				strlen(signs[i].from)) == 0) {
				next = signs[i].to;
				length = strlen(signs[i].from);
			}
		text += length;
		if (next != ' ' || (n > 0 && ret_text[n - 1] != ' '))
			ret_text[n++] = next;
	}
	ret_text[n > 0 && ret_text[n - 1] == ' ' ? n - 1 : n] = '\0';
	return *text == '\0';
}

/* Advances *at if the text there begins with the prefix. */
static bool
skip(const char **at, const char *prefix)
{
	const bool is_there = strncmp(*at, prefix, strlen(prefix)) == 0;

	if (is_there)
		*at += strlen(prefix);
	return is_there;
}

static bool
parse_digits(const char **at, size_t least, size_t most, int *ret_number)
{
	const size_t n = strspn(*at, DIGITS);

	if (n < least || n > most)
		return false;
	*ret_number = (int)strtol(*at, NULL, 10);
	*at += n;
	return true;
}

static bool
parse_ago(const char *at, time_t *ret_seconds)
{
	static const struct {
		const char *words;
		time_t seconds;
	} units[] = { { "s sec secs second seconds", 1 },
		{ "m min mins minute minutes", 60 }, { "h hour hours", HOUR_S },
		{ "d day days", DAY_S } };
	char unit[TYPED_MAX];
	int count;

	*ret_seconds = 0;
	if (strcmp(at, "now") == 0)
		return true;
	if (!parse_digits(&at, 1, 4, &count))
		return false;
	(void)skip(&at, " ");
	snprintf(unit, sizeof(unit), "%.*s", (int)strcspn(at, " "), at);
	if (strcmp(at + strlen(unit), " ago") != 0)
		return false;
	for (size_t i = 0; i < sizeof(units) / sizeof(units[0]); i++)
		if (text_has_word(units[i].words, unit)) {
			*ret_seconds = count * units[i].seconds;
			return true;
		}
	return false;
}

struct typed {
	struct tm tm;
	long nanoseconds;
	bool has_date;
	int days_ago; /* without a date */
	bool has_offset;
	long offset_s;
	const char *zone; /* a name other than UTC, or "" */
};

static bool
parse_date(const char **at, struct typed *typed)
{
	struct tm *tm = &typed->tm;

	typed->days_ago = skip(at, "yesterday");
	if (typed->days_ago > 0 || skip(at, "today") ||
	    (*at)[strspn(*at, DIGITS)] != '-')
		return true;
	typed->has_date = true;
	if (!parse_digits(at, 4, 4, &tm->tm_year) || !skip(at, "-") ||
	    !parse_digits(at, 1, 2, &tm->tm_mon) || !skip(at, "-") ||
	    !parse_digits(at, 1, 2, &tm->tm_mday))
		return false;
	tm->tm_year -= 1900;
	tm->tm_mon--;
	return true;
}

/*
 * Parses the time of day. A fraction is cut to microseconds, which is the
 * precision of openGauss.
 */
static bool
parse_clock(const char **at, struct typed *typed)
{
	struct tm *tm = &typed->tm;

	if (!parse_digits(at, 1, 2, &tm->tm_hour) || !skip(at, ":") ||
	    !parse_digits(at, 2, 2, &tm->tm_min))
		return false;
	if (!skip(at, ":"))
		return true;
	if (!parse_digits(at, 2, 2, &tm->tm_sec))
		return false;
	if (skip(at, ".") || skip(at, ","))
		for (long unit = 100000; isdigit((unsigned char)**at);
		     unit /= 10)
			typed->nanoseconds += (*(*at)++ - '0') * unit * 1000;
	return true;
}

/* "UTC+8" is east of Greenwich, as people mean it, and unlike in TZ. */
static bool
parse_zone(const char *at, struct typed *typed)
{
	int hours, minutes = 0, sign;

	(void)skip(&at, " ");
	typed->zone = "";
	typed->has_offset = skip(&at, "utc") || skip(&at, "gmt") ||
			    (strcmp(at, "z") == 0 && skip(&at, "z"));
	if (at[0] != '+' && at[0] != '-') {
		typed->zone = at;
		return at[0] == '\0' ||
		       (!typed->has_offset && isalpha((unsigned char)at[0]));
	}
	sign = *at++ == '-' ? -1 : 1;
	if (parse_digits(&at, 4, 4, &hours)) {
		minutes = hours % 100;
		hours /= 100;
	} else if (!parse_digits(&at, 1, 2, &hours) ||
		   (skip(&at, ":") && !parse_digits(&at, 2, 2, &minutes)))
		return false;
	typed->has_offset = true;
	typed->offset_s = sign * (hours * HOUR_S + minutes * 60L);
	return at[0] == '\0' && hours <= 14 && minutes < 60;
}

/*
 * Sets the date for a time that was typed without one. "Today" is the present
 * day in the typed time zone.
 */
static void
fill_date(struct typed *typed, time_t now)
{
	struct tm day = { 0 };
	time_t shifted;

	(void)localtime_r(&now, &day);
	shifted = now + (typed->has_offset ? typed->offset_s : day.tm_gmtoff) -
		  typed->days_ago * DAY_S;
	(void)gmtime_r(&shifted, &day);
	typed->tm.tm_year = day.tm_year;
	typed->tm.tm_mon = day.tm_mon;
	typed->tm.tm_mday = day.tm_mday;
}

/*
 * Returns false for a date or time that does not exist. timegm() alone would
 * turn February 30 into a day in March.
 */
static bool
is_on_calendar(const struct tm *typed, time_t *ret_as_utc)
{
	struct tm tm = *typed;

	*ret_as_utc = timegm(&tm);
	return *ret_as_utc > DAY_S && tm.tm_mon == typed->tm_mon &&
	       tm.tm_mday == typed->tm_mday && tm.tm_hour == typed->tm_hour &&
	       tm.tm_min == typed->tm_min;
}

/*
 * Returns how many moments have this local time: usually one, but none or two
 * when the clocks are changed. If "zone" is not "", it must be the name of the
 * local time zone at that moment.
 */
static unsigned
find_local(time_t as_utc, const char *zone, time_t ret_times[2])
{
	unsigned n = 0;

	for (int side = -1; side <= 1; side += 2) {
		const time_t near = as_utc + side * DAY_S;
		struct tm guess, tm;
		time_t time;

		if (localtime_r(&near, &guess) == NULL)
			continue;
		time = as_utc - guess.tm_gmtoff;
		if (localtime_r(&time, &tm) != NULL &&
		    tm.tm_gmtoff == guess.tm_gmtoff &&
		    (zone[0] == '\0' || strcasecmp(zone, tm.tm_zone) == 0) &&
		    (n == 0 || ret_times[0] != time))
			ret_times[n++] = time;
	}
	return n;
}

static bool
convert(const char *text, const struct typed *typed, time_t *ret_time,
    struct why *why)
{
	char first[TIMES_TEXT_MAX], second[TIMES_TEXT_MAX];
	time_t as_utc, times[2];
	unsigned n;

	if (!is_on_calendar(&typed->tm, &as_utc))
		return why_fail(why, "there is no time \"%s\"", text);
	if (typed->has_offset) {
		*ret_time = as_utc - typed->offset_s;
		return true;
	}
	n = find_local(as_utc, typed->zone, times);
	if (n == 2)
		return why_fail(why,
		    "\"%s\" came twice, because the clocks were set back: give \"%s\" or \"%s\"",
		    text, times_seconds(times[0], first),
		    times_seconds(times[1], second));
	if (n == 0 && typed->zone[0] != '\0')
		return why_fail(why,
		    "\"%s\" ends neither with this node's time zone nor with a known zone's name: give the hours from 0 to 23, and a name or the offset from UTC, as in \"2026-01-31 14:00 Asia/Shanghai\" or \"2026-01-31 14:00+08\"",
		    text);
	if (n == 0)
		return why_fail(why,
		    "there was no \"%s\" in this node's time zone, because the clocks were set forward: add the offset from UTC, such as +01",
		    text);
	*ret_time = times[0];
	return true;
}

static bool
refuse(const char *text, struct why *why)
{
	return why_fail(why,
	    "--to takes a time such as \"2026-01-31 12:00:00+08\", 12:00 or \"10 minutes ago\", not \"%.64s\"",
	    text);
}

/*
 * Parses the first zone_at bytes of the text. The rest, if any, is the name of
 * a time zone, which the caller has put into TZ.
 */
static bool
parse_in_zone(const char *text, size_t zone_at, struct timespec now,
    struct timespec *ret_time, struct why *why)
{
	char normal[TYPED_MAX] = "", time[TYPED_MAX + 1];
	const char *at = normal;
	struct typed typed = { 0 };
	time_t ago = 0;

	tzset();
	snprintf(time, sizeof(time), "%.*s", (int)zone_at, text);
	if (!normalize(time, normal) || normal[0] == '\0')
		return refuse(text, why);
	if (parse_ago(normal, &ago)) {
		*ret_time = (struct timespec){ now.tv_sec - ago,
			ago > 0 ? 0 : now.tv_nsec / 1000 * 1000 };
		return true;
	}
	if (!parse_date(&at, &typed))
		return refuse(text, why);
	if (at[0] == '\0')
		return why_fail(why,
		    "\"%s\" is a whole day: add the time, and put both in quotes, as in \"%s 12:00\"",
		    text, text);
	if (!skip(&at, " ") && typed.has_date)
		(void)skip(&at, "t");
	if (!parse_clock(&at, &typed) || !parse_zone(at, &typed))
		return refuse(text, why);
	if (!typed.has_date)
		fill_date(&typed, now.tv_sec);
	ret_time->tv_nsec = typed.nanoseconds;
	return convert(text, &typed, &ret_time->tv_sec, why);
}

/* Finds the file of a zone such as Asia/Shanghai or PRC, in any letter case.
 * Abbreviations such as CET and EST are not looked up: they name an offset, and
 * their files have the rules of some region. */
static bool
find_zone(const char *name, char ret_tz[2 * TYPED_MAX])
{
	char pattern[sizeof(ZONES) + 4 * (size_t)TYPED_MAX] = ZONES;
	const size_t n = strlen(name);
	glob_t found;
	bool is_there;

	if (n >= TYPED_MAX || !isalpha((unsigned char)name[0]) ||
	    (n <= 4 && strcasecmp(name, "PRC") != 0) ||
	    strncasecmp(name, "gmt", 3) == 0)
		return false;
	for (size_t i = 0; i < n; i++) {
		const unsigned char c = (unsigned char)name[i];

		if (isalpha(c))
			TEXT_APPEND(pattern, "[%c%c]", tolower(c), toupper(c));
		else if (isdigit(c) || strchr("/_+-", c) != NULL)
			TEXT_APPEND(pattern, "%c", c);
		else
			return false;
	}
	is_there = glob(pattern, GLOB_MARK, NULL, &found) == 0 &&
		   strlen(found.gl_pathv[0]) == strlen(ZONES) + n;
	if (is_there)
		snprintf(
		    ret_tz, 2 * (size_t)TYPED_MAX, ":%s", found.gl_pathv[0]);
	globfree(&found);
	return is_there;
}

bool
times_parse(const char *text, struct timespec now, struct timespec *ret_time,
    struct why *why)
{
	const char *last = strrchr(text, ' '), *own = getenv("TZ");
	char tz[2 * TYPED_MAX], former[PATH_MAX] = "";
	bool ok;

	if (last == NULL || !find_zone(last + 1, tz))
		return parse_in_zone(text, strlen(text), now, ret_time, why);
	if (own != NULL)
		TEXT_COPY(former, own);
	(void)setenv("TZ", tz, 1);
	ok = parse_in_zone(text, (size_t)(last - text), now, ret_time, why);
	(void)(own != NULL ? setenv("TZ", former, 1) : unsetenv("TZ"));
	tzset();
	return ok;
}

bool
times_is_relative(const char *text)
{
	char normal[TYPED_MAX] = "";
	time_t ago;

	return normalize(text, normal) && parse_ago(normal, &ago);
}

static const char *
format(const struct tm *tm, long nanoseconds, char ret_text[TIMES_TEXT_MAX])
{
	const size_t size = TIMES_TEXT_MAX;
	const long minutes = labs(tm->tm_gmtoff) / 60;
	long fraction = nanoseconds / 1000;
	int ndigits = 6;

	if (strftime(ret_text, size, "%Y-%m-%d %H:%M:%S", tm) == 0)
		ret_text[0] = '\0';
	for (; fraction > 0 && fraction % 10 == 0; ndigits--)
		fraction /= 10;
	if (fraction > 0)
		(void)text_append(ret_text, size, ".%0*ld", ndigits, fraction);
	(void)text_append(ret_text, size, "%c%02ld",
	    tm->tm_gmtoff < 0 ? '-' : '+', minutes / 60);
	if (minutes % 60 != 0)
		(void)text_append(ret_text, size, ":%02ld", minutes % 60);
	return ret_text;
}

const char *
times_text(struct timespec time, char ret_text[TIMES_TEXT_MAX])
{
	struct tm tm = { 0 };

	(void)localtime_r(&time.tv_sec, &tm);
	return format(&tm, time.tv_nsec, ret_text);
}

const char *
times_utc(struct timespec time, char ret_text[TIMES_TEXT_MAX])
{
	struct tm tm = { 0 };

	(void)gmtime_r(&time.tv_sec, &tm);
	return format(&tm, time.tv_nsec, ret_text);
}

const char *
times_seconds(time_t time, char ret_text[TIMES_TEXT_MAX])
{
	return times_text((struct timespec){ time, 0 }, ret_text);
}

const char *
times_age(time_t seconds, char ret_text[TIMES_TEXT_MAX])
{
	const size_t size = TIMES_TEXT_MAX;
	const long s = seconds > 0 ? (long)seconds : 0;

	if (s < 120)
		snprintf(ret_text, size, _("%ld s"), s);
	else if (s < HOUR_S)
		snprintf(ret_text, size, _("%ld min"), s / 60);
	else if (s < 2 * DAY_S)
		snprintf(ret_text, size, _("%ld h %ld min"), s / HOUR_S,
		    s % HOUR_S / 60);
	else
		snprintf(ret_text, size, _("%ld d %ld h"), s / DAY_S,
		    s % DAY_S / HOUR_S);
	return ret_text;
}
