/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/times.h"

#include <glib.h>
#include <glob.h>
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

/* The patterns are for the result of normalize(). */
#define RELATIVE                                                               \
	"^(now|(?<count>\\d{1,4}) ?(?<unit>s|secs?|seconds?|m|mins?|minutes?|h|hours?|d|days?) ago)$"
#define DATE                                                                   \
	"(?<year>\\d{4})-(?<month>\\d\\d?)-(?<day>\\d\\d?)([ t]|$)|today ?|(?<yesterday>yesterday) ?"
#define CLOCK                                                                  \
	"(?<hour>\\d\\d?):(?<minute>\\d\\d)(:(?<second>\\d\\d)([.,](?<fraction>\\d*))?)?"
/* +8, +08, +0530 or +05:30 */
#define OFFSET                                                                 \
	"(?<sign>[+-])(?<hours>\\d\\d(?=\\d\\d)|\\d\\d?(?=:|$))(:?(?<minutes>[0-5]\\d))?"
#define ZONE     "(?<utc>utc|gmt|z$)?(" OFFSET ")?|(?!utc|gmt)(?<zone>[a-z].*)"
#define ABSOLUTE "^(?=.)(" DATE ")?(" CLOCK " ?(" ZONE "))?$"

/*
 * Returns the text in lower case with single blanks, and with ASCII in the
 * place of the separators of a Chinese date and time.
 */
static char *
normalize(const char *text, size_t n)
{
	static const char *const signs[][2] = { { "/|\u5e74|\u6708", "-" },
		{ "\uff1a", ":" }, { "([ \t]|\u65e5|\u3000|\u00a0)+", " " },
		{ "^ | $", "" } };
	char *normal = g_ascii_strdown(text, (gssize)n);

	for (size_t i = 0; i < G_N_ELEMENTS(signs); i++) {
		g_autoptr(GRegex) sign =
		    g_regex_new(signs[i][0], G_REGEX_RAW, 0, NULL);
		g_autofree char *before = normal;

		normal = g_regex_replace_literal(
		    sign, before, -1, 0, signs[i][1], 0, NULL);
	}
	return normal;
}

/* Returns the parts of the text, which must stay valid, or NULL. */
static GMatchInfo *
match(const char *pattern, const char *normal)
{
	g_autoptr(GRegex) regex =
	    g_regex_new(pattern, G_REGEX_RAW | G_REGEX_DOLLAR_ENDONLY, 0, NULL);
	g_autoptr(GMatchInfo) parts = NULL;

	return g_regex_match(regex, normal, 0, &parts) ? g_match_info_ref(parts)
						       : NULL;
}

/* Returns a part, or "" if it was not typed. It is valid until the next call.
 */
static const char *
part(const GMatchInfo *parts, const char *name)
{
	static char text[TYPED_MAX];
	g_autofree char *found = g_match_info_fetch_named(parts, name);

	TEXT_COPY(text, found != NULL ? found : "");
	return text;
}

static bool
has(const GMatchInfo *parts, const char *name)
{
	return part(parts, name)[0] != '\0';
}

static int
number(const GMatchInfo *parts, const char *name)
{
	return (int)strtol(part(parts, name), NULL, 10);
}

static struct timespec
go_back(const GMatchInfo *parts, struct timespec now)
{
	const char unit = part(parts, "unit")[0];
	const time_t ago = number(parts, "count") * (unit == 'd'      ? DAY_S
							: unit == 'h' ? HOUR_S
							: unit == 'm' ? 60
								      : 1);

	return (struct timespec){ now.tv_sec - ago,
		ago > 0 ? 0 : now.tv_nsec / 1000 * 1000 };
}

/* A fraction is cut to microseconds, which is the precision of openGauss. */
static long
nanoseconds_of(const char *fraction)
{
	long sum = 0;

	for (long unit = 100000; *fraction != '\0'; unit /= 10)
		sum += (*fraction++ - '0') * unit * 1000;
	return sum;
}

/*
 * Returns the typed date and time as if they were UTC, or 0 if the calendar
 * lacks them. "now" is shifted likewise, so that today is the day in the typed
 * zone.
 */
static time_t
on_calendar(const GMatchInfo *parts, time_t now)
{
	const time_t then = now - (has(parts, "yesterday") ? DAY_S : 0);
	g_autoptr(GDateTime) typed = NULL;
	struct tm day = { 0 };

	if (has(parts, "year"))
		day = (struct tm){ .tm_year = number(parts, "year") - 1900,
			.tm_mon = number(parts, "month") - 1,
			.tm_mday = number(parts, "day") };
	else
		(void)gmtime_r(&then, &day);
	typed = g_date_time_new_utc(day.tm_year + 1900, day.tm_mon + 1,
	    day.tm_mday, number(parts, "hour"), number(parts, "minute"),
	    number(parts, "second"));
	return typed != NULL ? (time_t)g_date_time_to_unix(typed) : 0;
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
convert(const char *text, time_t as_utc, const char *zone, time_t *ret_time,
    struct why *why)
{
	char first[TIMES_TEXT_MAX], second[TIMES_TEXT_MAX];
	time_t times[2];
	const unsigned n = find_local(as_utc, zone, times);

	if (n == 2)
		return why_fail(why,
		    "\"%s\" came twice, because the clocks were set back: give \"%s\" or \"%s\"",
		    text, times_seconds(times[0], first),
		    times_seconds(times[1], second));
	if (n == 0 && zone[0] != '\0')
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

/* "UTC+8" is east of Greenwich, as people mean it, and unlike in TZ. */
static bool
resolve(const char *text, const GMatchInfo *parts, time_t now,
    struct timespec *ret_time, struct why *why)
{
	const bool has_offset = has(parts, "utc") || has(parts, "sign");
	const long offset_s =
	    (part(parts, "sign")[0] == '-' ? -1 : 1) *
	    (number(parts, "hours") * HOUR_S + number(parts, "minutes") * 60L);
	struct tm local = { 0 };
	time_t as_utc;

	if (!has(parts, "hour"))
		return why_fail(why,
		    "\"%s\" is a whole day: add the time, and put both in quotes, as in \"%s 12:00\"",
		    text, text);
	(void)localtime_r(&now, &local);
	as_utc =
	    on_calendar(parts, now + (has_offset ? offset_s : local.tm_gmtoff));
	if (as_utc <= DAY_S)
		return why_fail(why, "there is no time \"%s\"", text);
	*ret_time = (struct timespec){ as_utc - offset_s,
		nanoseconds_of(part(parts, "fraction")) };
	return has_offset || convert(text, as_utc, part(parts, "zone"),
				 &ret_time->tv_sec, why);
}

/*
 * Parses the first zone_at bytes of the text. The rest, if any, is the name of
 * a time zone, which the caller has put into TZ.
 */
static bool
parse_in_zone(const char *text, size_t zone_at, struct timespec now,
    struct timespec *ret_time, struct why *why)
{
	g_autofree char *normal =
	    normalize(text, zone_at < TYPED_MAX ? zone_at : 0);
	g_autoptr(GMatchInfo) relative = match(RELATIVE, normal);
	g_autoptr(GMatchInfo) absolute = match(ABSOLUTE, normal);

	tzset();
	if (relative != NULL) {
		*ret_time = go_back(relative, now);
		return true;
	}
	if (absolute != NULL && number(absolute, "hours") <= 14)
		return resolve(text, absolute, now.tv_sec, ret_time, why);
	return why_fail(why,
	    "--to takes a time such as \"2026-01-31 12:00:00+08\", 12:00 or \"10 minutes ago\", not \"%.64s\"",
	    text);
}

/* Returns TZ for a zone such as Asia/Shanghai or PRC, in any letter case, or
 * NULL. Abbreviations such as CET and EST are not looked up: they name an
 * offset, and their files have the rules of some region. */
static char *
find_zone(const char *name)
{
	g_autoptr(GString) pattern = g_string_new(ZONES);
	char *tz = NULL;
	glob_t found;

	if (!g_regex_match_simple("^(prc|(?!gmt)[a-z][a-z0-9/_+-]{4,94})\\z",
		name, G_REGEX_RAW | G_REGEX_CASELESS, 0))
		return NULL;
	for (const char *at = name; *at != '\0'; at++)
		if (g_ascii_isalpha(*at))
			g_string_append_printf(pattern, "[%c%c]",
			    g_ascii_tolower(*at), g_ascii_toupper(*at));
		else
			g_string_append_c(pattern, *at);
	if (glob(pattern->str, GLOB_MARK, NULL, &found) == 0 &&
	    strlen(found.gl_pathv[0]) == strlen(ZONES) + strlen(name))
		tz = g_strconcat(":", found.gl_pathv[0], NULL);
	globfree(&found);
	return tz;
}

/* Sets TZ, or unsets it for NULL. Returns the former value, to be freed. */
static char *
swap_zone(const char *tz)
{
	char *former = g_strdup(getenv("TZ"));

	(void)(tz != NULL ? setenv("TZ", tz, 1) : unsetenv("TZ"));
	tzset();
	return former;
}

bool
times_parse(const char *text, struct timespec now, struct timespec *ret_time,
    struct why *why)
{
	const char *last = strrchr(text, ' ');
	g_autofree char *tz = last != NULL ? find_zone(last + 1) : NULL;
	g_autofree char *own = NULL;
	bool ok;

	if (tz == NULL)
		return parse_in_zone(text, strlen(text), now, ret_time, why);
	own = swap_zone(tz);
	ok = parse_in_zone(text, (size_t)(last - text), now, ret_time, why);
	g_free(swap_zone(own));
	return ok;
}

/* A copy of a zone's file has no name, but its last line is the zone's rule. */
static char *
read_zone(const char *path)
{
	g_autofree char *link = g_file_read_link(path, NULL), *bytes = NULL;
	const char *name = text_after(link != NULL ? link : path, "/zoneinfo/");
	gsize n;

	if (name != NULL)
		return g_strdup(name);
	if (!g_file_get_contents(path, &bytes, &n, NULL))
		return g_strdup("UTC0");
	name = n > 0 ? memrchr(bytes, '\n', n - 1) : NULL;
	return g_strchomp(g_strdup(name != NULL ? name + 1 : ""));
}

void
times_local_zone(char *ret_zone, size_t size)
{
	const char *set = getenv("TZ"),
		   *tz = set != NULL ? set : "/etc/localtime";
	g_autofree char *zone = NULL;

	tz += tz[0] == ':';
	zone = tz[0] == '/' ? read_zone(tz)
			    : g_strdup(tz[0] != '\0' ? tz : "UTC0");
	if (zone[strspn(zone, TEXT_ALNUM "/_+-<>,.:")] != '\0' ||
	    g_strlcpy(ret_zone, zone, size) >= size)
		ret_zone[0] = '\0';
}

time_t
times_last_daily(time_t now, unsigned minute, const char *zone)
{
	g_autofree char *own = swap_zone(zone[0] != '\0' ? zone : getenv("TZ"));
	time_t as_utc = now - now % DAY_S + DAY_S + minute * 60L, times[2];

	do {
		const time_t before = as_utc - DAY_S;
		struct tm tm = { 0 };

		(void)localtime_r(&before, &tm);
		if (find_local(as_utc, "", times) == 0)
			times[0] = as_utc - tm.tm_gmtoff;
		as_utc = before;
	} while (times[0] > now);
	g_free(swap_zone(own));
	return times[0];
}

bool
times_is_relative(const char *text)
{
	g_autofree char *normal = normalize(text, strlen(text));

	return g_regex_match_simple(RELATIVE, normal, G_REGEX_RAW, 0);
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
