/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "ocf/pacemaker_xml.h"

#include <stdio.h>
#include <string.h>

#include "tests/unit/check.h"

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
		CHECK_EQ(pacemaker_xml_fenced_at(
			     event("n1", "reboot", "success", times[i]), "n1"),
		    1795576282);
}

static void
only_a_success_against_that_node_counts(void)
{
	const char *at = "2026-11-25 03:11:22Z";

	CHECK(pacemaker_xml_fenced_at(event("n1", "off", "success", at), "n1"));
	CHECK(
	    !pacemaker_xml_fenced_at(event("n2", "off", "success", at), "n1"));
	CHECK(!pacemaker_xml_fenced_at(event("n1", "off", "failed", at), "n1"));
	CHECK(!pacemaker_xml_fenced_at(event("n1", "on", "success", at), "n1"));
	CHECK(
	    !pacemaker_xml_fenced_at(event("n1", "off", "success", "?"), "n1"));
	CHECK(!pacemaker_xml_fenced_at("<fence_event target=\"n1\"", "n1"));
}

static void
every_success_is_listed_with_what_pacemaker_knows(void)
{
	static struct fence_event events[FENCE_EVENTS_MAX];
	const char *at = "2026-11-25 03:11:22Z";

	CHECK_EQ(pacemaker_xml_fencings(
		     event("n1", "reboot", "success", at), events),
	    1);
	CHECK_STR(events[0].target, "n1");
	CHECK_STR(events[0].delegate, "n3");
	CHECK_STR(events[0].client, "c.12");
	CHECK_STR(events[0].origin, "n3");
	CHECK_EQ(events[0].when_s, 1795576282);
	CHECK(
	    !pacemaker_xml_fencings(event("n1", "off", "failed", at), events));
	CHECK(
	    !pacemaker_xml_fencings(event("n1", "on", "success", at), events));
	CHECK(!pacemaker_xml_fencings("", events));
}

/* As crm_mon of 2.1.5 prints a clone of two instances. */
static const char *
print(const char *has_dc, const char *node_maintenance, const char *first,
    const char *second)
{
	static char xml[2048];

	snprintf(xml, sizeof(xml),
	    "<pacemaker-result api-version=\"2.25\" request=\"crm_mon\">\n"
	    "  <summary>\n    <current_dc present=\"%s\" name=\"n1\"/>\n"
	    "  </summary>\n  <nodes>\n"
	    "    <node name=\"n1\" id=\"1\" online=\"false\" standby=\"false\" "
	    "maintenance=\"%s\" type=\"member\"/>\n"
	    "    <node name=\"n2\" id=\"2\" online=\"true\" standby=\"false\" "
	    "maintenance=\"false\" type=\"member\"/>\n  </nodes>\n"
	    "  <resources>\n"
	    "    <resource id=\"dba\" role=\"Started\" managed=\"false\"/>\n"
	    "    <clone id=\"db-clone\" managed=\"true\">\n"
	    "      <resource id=\"db\" role=\"Promoted\" managed=\"%s\"/>\n"
	    "      <resource id=\"db\" role=\"Stopped\" managed=\"%s\"/>\n"
	    "    </clone>\n  </resources>\n</pacemaker-result>\n",
	    has_dc, node_maintenance, first, second);
	return xml;
}

static void
a_database_that_is_unmanaged_everywhere_is_in_maintenance(void)
{
	CHECK_EQ(pacemaker_xml_maintenance(
		     print("true", "false", "false", "false"), "db", "n1"),
	    MAINTENANCE_ON);
	CHECK_EQ(pacemaker_xml_maintenance(
		     print("true", "false", "true", "true"), "db", "n1"),
	    MAINTENANCE_OFF);
	CHECK_EQ(pacemaker_xml_maintenance(
		     print("true", "false", "true", "false"), "db", "n1"),
	    MAINTENANCE_OFF);
	CHECK_EQ(pacemaker_xml_maintenance(
		     print("true", "false", "false", "true"), "db", "n1"),
	    MAINTENANCE_OFF);
}

static void
the_maintenance_of_a_node_counts_where_the_primary_is(void)
{
	const char *xml = print("true", "true", "true", "true");

	CHECK_EQ(pacemaker_xml_maintenance(xml, "db", "n1"), MAINTENANCE_ON);
	CHECK_EQ(pacemaker_xml_maintenance(xml, "db", "n2"), MAINTENANCE_OFF);
	CHECK_EQ(pacemaker_xml_maintenance(xml, "db", ""), MAINTENANCE_OFF);
}

static void
a_pacemaker_that_has_met_nobody_says_nothing(void)
{
	CHECK_EQ(pacemaker_xml_maintenance(
		     print("false", "false", "true", "true"), "db", "n1"),
	    MAINTENANCE_UNKNOWN);
	CHECK_EQ(
	    pacemaker_xml_maintenance("", "db", "n1"), MAINTENANCE_UNKNOWN);
	CHECK_EQ(pacemaker_xml_maintenance(
		     print("true", "false", "true", "true"), "other", "n1"),
	    MAINTENANCE_UNKNOWN);
}

CHECK_CASES(the_time_is_read_as_every_version_prints_it,
    only_a_success_against_that_node_counts,
    every_success_is_listed_with_what_pacemaker_knows,
    a_database_that_is_unmanaged_everywhere_is_in_maintenance,
    the_maintenance_of_a_node_counts_where_the_primary_is,
    a_pacemaker_that_has_met_nobody_says_nothing)
