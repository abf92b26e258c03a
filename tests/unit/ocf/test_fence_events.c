/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "ocf/fence_events.h"

#include <stdio.h>
#include <string.h>

#include "lib/text.h"
#include "ocf/xpath.h"
#include "tests/unit/check.h"

static struct fence_events events;

static bool
parse(const char *xml)
{
	return fence_events_parse(xpath_parse(xml), &events);
}

static int64_t
fenced_at(const char *xml, const char *node)
{
	return parse(xml) ? fence_events_newest_s(&events, node) : 0;
}

static const char *
event(const char *target, const char *action, const char *status,
    const char *completed)
{
	static char xml[512];

	snprintf(xml, sizeof(xml),
	    "<pacemaker-result>\n<fence_event action=\"%s\" target=\"%s\" "
	    "client=\"c.12\" origin=\"n3\" status=\"%s\" delegate=\"n3\" "
	    "completed=\"%s\"/>\n</pacemaker-result>",
	    action, target, status, completed);
	return xml;
}

static void
the_time_is_read_as_every_version_prints_it(void)
{
	static const char *const times[] = { "2026-11-25 03:11:22Z",
		"2026-11-25 03:11:22.123456Z", "2026-11-25 04:11:22 +01:00",
		"2026-11-25 04:11:22.123456 +01:00", "2026-11-25 04:11:22+0100",
		"2026-11-25T02:11:22-01:00" };

	for (size_t i = 0; i < sizeof(times) / sizeof(times[0]); i++)
		CHECK_EQ(
		    fenced_at(event("n1", "reboot", "success", times[i]), "n1"),
		    1795576282);
}

static void
only_a_success_against_that_node_counts(void)
{
	const char *at = "2026-11-25 03:11:22Z";

	CHECK(fenced_at(event("n1", "off", "success", at), "n1"));
	CHECK(!fenced_at(event("n2", "off", "success", at), "n1"));
	CHECK(!fenced_at(event("n1", "off", "failed", at), "n1"));
	CHECK(!fenced_at(event("n1", "on", "success", at), "n1"));
	CHECK(!fenced_at(event("n1", "off", "success", "?"), "n1"));
	CHECK(!fenced_at("<fence_event target=\"n1\"", "n1"));
}

static void
every_success_is_listed_with_what_pacemaker_knows(void)
{
	const char *at = "2026-11-25 03:11:22Z";

	CHECK(
	    parse(event("n1", "reboot", "success", at)) && IS_EQ(events.n, 1));
	CHECK_STR(events.events[0].target, "n1");
	CHECK_STR(events.events[0].delegate, "n3");
	CHECK_STR(events.events[0].client, "c.12");
	CHECK_STR(events.events[0].origin, "n3");
	CHECK_EQ(events.events[0].when_s, 1795576282);
	CHECK(parse(event("n1", "off", "failed", at)) && IS_EQ(events.n, 0));
	CHECK(!parse(""));
}

static void
a_long_history_keeps_its_newest_events(void)
{
	static char xml[32768] = "<pacemaker-result>";

	for (int i = 0; i < 200; i++)
		TEXT_APPEND(xml,
		    "<fence_event action='off' status='success' target='n%d' completed='2026-11-25 03:%02d:%02dZ'/>",
		    i, i / 60, i % 60);
	TEXT_APPEND(xml, "</pacemaker-result>");
	CHECK(parse(xml) && IS_EQ(events.n, FENCE_EVENTS_MAX));
	CHECK(fence_events_newest_s(&events, "n199") != 0);
	CHECK(fence_events_newest_s(&events, "n168") != 0);
	CHECK_EQ(fence_events_newest_s(&events, "n167"), 0);
}

CHECK_CASES(the_time_is_read_as_every_version_prints_it,
    only_a_success_against_that_node_counts,
    every_success_is_listed_with_what_pacemaker_knows,
    a_long_history_keeps_its_newest_events)
