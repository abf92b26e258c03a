/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/status/region_text.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "cli/json_read.h"
#include "lib/why.h"

#define TIME_MAX 40

bool
region_text_follows(const struct json_value *database)
{
	const struct json_value *region = json_read_member(database, "region");

	return region != NULL && !json_read_flag(region, "leads");
}

static void
describe_lag(const struct json_value *region, char *text, size_t size)
{
	if (json_read_member(region, "lag_ms") == NULL)
		snprintf(text, size, ", lag unknown");
	else
		snprintf(text, size,
		    ", lag %" PRId64 " s and %s%" PRId64 " bytes",
		    json_read_number(region, "lag_ms") / 1000,
		    json_read_flag(region, "other_answers") ||
			    json_read_flag(region, "leads")
			? ""
			: "at least ",
		    json_read_number(region, "lag_bytes"));
}

static void
describe(const struct json_value *of, const char *which, const char *lag,
    struct why *line)
{
	const char *stance = json_read_text(of, "stance");
	const char *head = json_read_text(of, "head");
	const char *name = json_read_text(of, "name");

	if (stance[0] == '\0')
		why_set(
		    line, "%s region %s: does not answer%s", which, name, lag);
	else if (strcmp(stance, "leads") == 0)
		why_set(line, "%s region %s: leads, %s%s", which, name,
		    head[0] == '\0' ? "no primary" : "primary ", head);
	else
		why_set(line,
		    "%s region %s: %s, %s%s, %" PRId64 " of %" PRId64
		    " nodes stream%s",
		    which, name, stance,
		    head[0] == '\0' ? "no leader" : "leader ", head,
		    json_read_number(of, "streaming"),
		    json_read_number(of, "nodes"), lag);
}

void
region_text_lines(const struct json_value *region, struct why ret_lines[2])
{
	bool leads = json_read_flag(region, "leads");
	char lag[96];

	describe_lag(region, lag, sizeof(lag));
	describe(region, "this", leads ? "" : lag, &ret_lines[0]);
	describe(json_read_member(region, "other"), "other", leads ? lag : "",
	    &ret_lines[1]);
}

/* Rounds down, so that no later time is claimed than is known. */
static const char *
time_before(time_t now, int64_t ms, char text[TIME_MAX])
{
	time_t then = now - (time_t)((ms + 999) / 1000);
	struct tm parts;

	if (localtime_r(&then, &parts) == NULL ||
	    strftime(text, TIME_MAX, "%F %T %Z", &parts) == 0)
		return "an unknown time";
	return text;
}

void
region_text_loss(
    const struct json_value *region, time_t now, struct why *ret_text)
{
	const char *other =
	    json_read_text(json_read_member(region, "other"), "name");
	char complete[TIME_MAX], seen[TIME_MAX];

	if (json_read_flag(region, "leads"))
		why_set(ret_text,
		    "This region has all of its own commits. If %s has taken over meanwhile, all commits since then are missing here.",
		    other);
	else if (json_read_member(region, "lag_ms") == NULL)
		why_set(ret_text,
		    "It is not known which commits of %s are missing here: this keeper has not seen the leader catch up.",
		    other);
	else
		why_set(ret_text,
		    "All commits up to %s are here. Later ones may be lost: at least %" PRId64
		    " bytes of WAL, and all that %s has written since it was last seen, at %s.",
		    time_before(
			now, json_read_number(region, "lag_ms"), complete),
		    json_read_number(region, "lag_bytes"), other,
		    time_before(now,
			json_read_number(region, "primary_seen_ms"), seen));
}
