/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "ocf/pacemaker_xml.h"

#include <stdio.h>

#include "tests/unit/check.h"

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

CHECK_CASES(a_database_that_is_unmanaged_everywhere_is_in_maintenance,
    the_maintenance_of_a_node_counts_where_the_primary_is,
    a_pacemaker_that_has_met_nobody_says_nothing)
