/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/cib/snapshot_xml.h"

#include <stdio.h>
#include <string.h>

#include "lib/text.h"
#include "ocf/xpath.h"
#include "tests/unit/check.h"

static struct snapshot_cib cib;
static struct snapshot_status status;

#define JOINED "dc-uuid='1' have-quorum='1'"

/* more: further sections of the configuration. */
static void
read_cib(const char *root, const char *resources, const char *more,
    const char *node_states)
{
	static char text[65536];

	snprintf(text, sizeof(text),
	    "<cib %s><configuration><resources>%s</resources>%s</configuration><status>%s</status></cib>",
	    root, resources, more, node_states);
	CHECK(snapshot_parse_cib(xpath_parse(text), &cib));
}

static const struct snapshot_access *
access_in(const char *root, const char *resources)
{
	read_cib(root, resources, "", "");
	return snapshot_access(&cib, "db");
}

#define PAIR(name, value) "<nvpair name='" name "' value='" value "'/>"
#define SET(pairs)        "<instance_attributes>" pairs "</instance_attributes>"
#define DATADIR           PAIR("datadir", "/data")
#define CLONE(sets, inner_sets)                                                \
	"<clone id='db-clone'>" sets                                           \
	"<primitive id='db' type='opengauss'>" inner_sets                      \
	"</primitive></clone>"
#define DATABASE(pairs) CLONE("", SET(DATADIR pairs))
#define OWNER           PAIR("local_access", "owner")

static void
rules_end_with_the_resource(void)
{
	static const char *const open[] = { "",
		"<primitive id='db2' type='opengauss'>" SET(
		    OWNER) "</primitive>" };

	for (size_t i = 0; i < sizeof(open) / sizeof(open[0]); i++)
		CHECK_EQ(
		    access_in(JOINED, open[i])->answer, SNAPSHOT_ACCESS_OPEN);
	CHECK_EQ(access_in("dc-uuid='1' have-quorum='true'", "")->answer,
	    SNAPSHOT_ACCESS_OPEN);
}

static void
a_value_that_may_differ_between_nodes_is_unknown(void)
{
	static const char *const doubtful[] = {
		CLONE(SET(PAIR("local_access", "all")), SET(DATADIR)),
		DATABASE("<rule/>" PAIR("local_access", "all")),
		CLONE(SET(OWNER), SET(DATADIR)),
		CLONE(SET(PAIR("local_access", "onwer")), SET(DATADIR)),
		CLONE(SET(PAIR("replication_access", "nodes")), SET(DATADIR)),
		CLONE("", SET(DATADIR) SET("<rule/>" OWNER)),
		CLONE(
		    "", SET(DATADIR) "<instance_attributes id-ref='others'/>"),
		DATABASE("<nvpair id-ref='other'/>"),
		DATABASE(PAIR("local_access", "all") OWNER),
		CLONE("", SET(OWNER)),
		"<template id='t' type='opengauss'/><primitive id='db' template='t'/>",
	};

	for (size_t i = 0; i < sizeof(doubtful) / sizeof(doubtful[0]); i++)
		CHECK_EQ(access_in(JOINED, doubtful[i])->answer,
		    SNAPSHOT_ACCESS_UNKNOWN);
}

static void
a_node_that_has_not_joined_proves_nothing(void)
{
	static const char *const roots[] = { "have-quorum='1'",
		"dc-uuid='1' have-quorum='0'", "dc-uuid='1'" };

	for (size_t i = 0; i < sizeof(roots) / sizeof(roots[0]); i++) {
		CHECK_EQ(
		    access_in(roots[i], "")->answer, SNAPSHOT_ACCESS_UNKNOWN);
		CHECK(snapshot_find_property(&cib, "gaussha-a") == NULL);
		CHECK_EQ(access_in(roots[i], DATABASE(""))->answer,
		    SNAPSHOT_ACCESS_UNKNOWN);
	}
	CHECK_EQ(snapshot_access(NULL, "db")->answer, SNAPSHOT_ACCESS_UNKNOWN);
}

static void
a_database_that_does_not_fit_is_not_absent(void)
{
	char resources[2048] = "";

	for (int i = 0; i < SNAPSHOT_DATABASES_MAX; i++)
		TEXT_APPEND(
		    resources, "<primitive id='d%d' type='opengauss'/>", i);
	CHECK_EQ(access_in(JOINED, resources)->answer, SNAPSHOT_ACCESS_OPEN);
	TEXT_APPEND(resources, DATABASE(OWNER));
	CHECK_EQ(access_in(JOINED, resources)->answer, SNAPSHOT_ACCESS_UNKNOWN);
}

static void
another_document_is_no_cib(void)
{
	CHECK(!snapshot_parse_cib(xpath_parse("<cib " JOINED "/>"), &cib));
	CHECK(!snapshot_parse_cib(NULL, &cib));
	CHECK(!snapshot_parse_status(xpath_parse("<cib/>"), &status));
}

static bool
is_found_as(const char *resources, enum local_access wanted)
{
	const struct snapshot_access *found = access_in(JOINED, resources);

	return IS_EQ(found->answer, SNAPSHOT_ACCESS_FOUND) &&
	       IS_EQ(found->access, wanted);
}

static void
the_values_mean_what_they_mean_to_the_agent(void)
{
	CHECK(is_found_as(DATABASE(""), LOCAL_ACCESS_OWNER));
	CHECK(is_found_as(
	    DATABASE(PAIR("local_access", "all")), LOCAL_ACCESS_ALL));
	CHECK(is_found_as(
	    DATABASE(PAIR("local_access", "onwer")), LOCAL_ACCESS_OWNER));
	CHECK(is_found_as(
	    DATABASE(OWNER PAIR("release", "Yes")), LOCAL_ACCESS_ALL));
	CHECK(is_found_as(
	    DATABASE(PAIR("local_access",
		"vip") "<nvpair name='replication_access'/>" PAIR("regions",
		"a=1 b=2")),
	    LOCAL_ACCESS_VIP));
	CHECK_STR(snapshot_access(&cib, "db")->replication_access, "nodes");
	CHECK_STR(snapshot_access(&cib, "db")->regions, "a=1 b=2");
}

#define VIP(ip, meta)                                                          \
	"<primitive id='vip' provider='gaussha' type='vip'>" SET(PAIR(         \
	    "ip", ip) PAIR("nic", "eth0")) "<meta_attributes>" meta            \
					   "</meta_attributes></primitive>"
#define USUAL_VIP VIP("10.0.0.100", "")

/* Returns db's first address, given one colocation. */
static const char *
ip_in(const char *vip, const char *what, const char *with, const char *role)
{
	char resources[1024], constraints[256];
	const struct snapshot_database *database;

	snprintf(resources, sizeof(resources), DATABASE("") "%s", vip);
	snprintf(constraints, sizeof(constraints),
	    "<constraints><rsc_colocation rsc='%s' with-rsc='%s' with-rsc-role='%s' score='INFINITY'/></constraints>",
	    what, with, role);
	read_cib(JOINED, resources, constraints, "");
	database = snapshot_database(&cib, "db");
	return database->nips == 0 ? "" : database->ips[0];
}

static void
only_enabled_addresses_of_this_primary_are_found(void)
{
	CHECK_STR(
	    ip_in(USUAL_VIP, "vip", "db-clone", "Promoted"), "10.0.0.100");
	CHECK_STR(
	    ip_in("<group id='g'>" USUAL_VIP "</group>", "g", "db", "Master"),
	    "10.0.0.100");
	CHECK_STR(ip_in(USUAL_VIP, "vip", "db-clone", "Unpromoted"), "");
	CHECK_STR(ip_in(USUAL_VIP, "vip", "sales-clone", "Promoted"), "");
	CHECK_STR(ip_in(USUAL_VIP, "other", "db-clone", "Promoted"), "");
	CHECK_STR(ip_in(VIP("10.0.0.100", PAIR("target-role", "Stopped")),
		      "vip", "db-clone", "Promoted"),
	    "");
}

static void
nothing_but_addresses_is_published(void)
{
	CHECK_STR(
	    ip_in(VIP("fd00::1/64", ""), "vip", "db", "Promoted"), "fd00::1");
	CHECK_STR(ip_in(VIP("secret", ""), "vip", "db", "Promoted"), "");
}

static void
read_properties(const char *pairs)
{
	static char config[32768];

	snprintf(config, sizeof(config),
	    "<crm_config><cluster_property_set>%s</cluster_property_set></crm_config>",
	    pairs);
	read_cib(JOINED, "", config, "");
}

static void
a_property_is_set_absent_or_unknown(void)
{
	static char pairs[SNAPSHOT_PROPERTIES_MAX + 256];

	read_properties(PAIR("gaussha-a", "") PAIR("stonith-enabled", "true")
		PAIR("gaussha-b", "gaussha-c") PAIR("gaussha-d", "4"));
	CHECK_STR(snapshot_find_property(&cib, "gaussha-d"), "4");
	CHECK_STR(snapshot_find_property(&cib, "gaussha-c"), "");
	snprintf(pairs, sizeof(pairs),
	    PAIR("gaussha-a", "%*s") PAIR("gaussha-b", "2"),
	    SNAPSHOT_PROPERTIES_MAX, "");
	read_properties(pairs);
	CHECK(snapshot_find_property(&cib, "gaussha-a") == NULL);
	CHECK_STR(snapshot_find_property(&cib, "gaussha-b"), "2");
}

static bool
is_falsely_pending(
    const char *crmd, const char *join, const char *expected, const char *pairs)
{
	char text[1024];

	snprintf(text, sizeof(text),
	    "<node_state id='12' uname='n1' crmd='%s' join='%s' expected='%s'>"
	    "<transient_attributes><instance_attributes>%s"
	    "</instance_attributes></transient_attributes></node_state>",
	    crmd, join, expected, pairs);
	read_cib(JOINED, "", "", text);
	return cib.falsely_pending.n == 1;
}

static void
only_a_joined_node_that_does_not_shut_down_is_falsely_pending(void)
{
	CHECK(is_falsely_pending("online", "member", "down", ""));
	CHECK_STR(cib.falsely_pending.name[0], "12");
	CHECK(is_falsely_pending(
	    "1798751761", "member", "down", PAIR("shutdown", "0")));
	CHECK(!is_falsely_pending(
	    "online", "member", "down", PAIR("shutdown", "1798751761")));
	CHECK(!is_falsely_pending("online", "member", "member", ""));
	CHECK(!is_falsely_pending("online", "down", "down", ""));
	CHECK(!is_falsely_pending("offline", "member", "down", ""));
	CHECK(!is_falsely_pending("0", "member", "down", ""));
}

#define LAST "<lrm_rsc_op id='db_last_0' operation='monitor'/>"
#define FAILURE(operation, interval, code)                                     \
	"<lrm_rsc_op id='db_last_failure_0' operation='" operation             \
	"' interval='" interval "' rc-code='" code "'/>"

/* The history is that of n1. */
static bool
has_record(const char *resource, const char *node, const char *operations)
{
	char text[1024];

	snprintf(text, sizeof(text),
	    "<node_state uname='n1'><lrm><lrm_resources>"
	    "<lrm_resource id='%s' class='ocf' provider='gaussha'>%s"
	    "</lrm_resource></lrm_resources></lrm></node_state><node_state uname='n2'/>",
	    resource, operations);
	read_cib(JOINED, "", "", text);
	return snapshot_has_wrong_history(&cib, node);
}

static void
only_the_record_of_a_probe_that_found_a_running_database_is_listed(void)
{
	CHECK(has_record("db", "n1", LAST FAILURE("monitor", "0", "0")));
	CHECK(has_record("db", "n1", LAST FAILURE("monitor", "0", "8")));
	CHECK(has_record("db", "n1", LAST FAILURE("monitor", "0", "191")));
	CHECK(!has_record("db", "n1", LAST FAILURE("monitor", "0", "1")));
	CHECK(!has_record("db", "n1", LAST FAILURE("monitor", "3000", "8")));
	CHECK(!has_record("db", "n1", LAST FAILURE("start", "0", "0")));
	CHECK(!has_record("db", "n1", FAILURE("monitor", "0", "8")));
	CHECK(!has_record("db", "n1", LAST));
	CHECK(!has_record("db", "n2", LAST FAILURE("monitor", "0", "8")));
	CHECK(!has_record("other", "n1", LAST FAILURE("monitor", "0", "8")));
}

#define DONE(operation, call)                                                  \
	"<lrm_rsc_op id='db_last_0' operation='" operation "' call-id='" call  \
	"' rc-code='0' interval='0'/>"
#define MONITOR(call, expected, code)                                          \
	"<lrm_rsc_op id='db_monitor_3000' operation='monitor' call-id='" call  \
	"' transition-key='8:8:" expected ":u' rc-code='" code                 \
	"' interval='3000'/>"
#define PROMOTED "<lrm_rsc_op id='db_promoted_0' call-id='-1' interval='0'/>"

static void
only_a_start_before_a_promoted_monitor_is_a_reload(void)
{
	CHECK(
	    has_record("db", "n1", DONE("start", "9") MONITOR("10", "8", "8")));
	CHECK(has_record(
	    "db", "n1", DONE("start", "9") MONITOR("10", "8", "191")));
	/* The monitor of a former primary that was restarted. */
	CHECK(!has_record(
	    "db", "n1", DONE("start", "10") MONITOR("9", "8", "8")));
	/* A standby that was promoted by hand. */
	CHECK(!has_record(
	    "db", "n1", DONE("start", "9") MONITOR("10", "0", "8")));
	CHECK(!has_record(
	    "db", "n1", DONE("start", "9") MONITOR("10", "8", "7")));
	CHECK(!has_record(
	    "db", "n1", DONE("promote", "9") MONITOR("10", "8", "8")));
}

static void
the_entry_of_a_reload_stays_until_its_start_is_replaced(void)
{
	CHECK(!has_record("db", "n1", DONE("monitor", "-1") PROMOTED));
	CHECK(!has_record("db", "n1", DONE("start", "9") PROMOTED));
	CHECK(has_record("db", "n1", DONE("promote", "9") PROMOTED));
	CHECK(has_record("db", "n1", DONE("stop", "9") PROMOTED));
}

/* As crm_mon of 2.1.5 prints a clone of two instances. */
static const struct snapshot_status *
status_of(const char *has_dc, const char *node_maintenance, const char *first,
    const char *second)
{
	char xml[2048];

	snprintf(xml, sizeof(xml),
	    "<pacemaker-result api-version='2.25' request='crm_mon'>\n"
	    "<summary><current_dc present='%s' name='n2'/></summary><nodes>\n"
	    "<node name='n1' online='false' maintenance='%s' pending='false' type='member'/>\n"
	    "<node name='n2' online='true' maintenance='false' pending='false' type='member'/>\n"
	    "<node name='n3' online='true' maintenance='false' pending='true' type='member'/>\n"
	    "</nodes><resources>\n"
	    "<resource id='dba' resource_agent='ocf:gaussha:opengauss' managed='false'/>\n"
	    "<clone id='db-clone' managed='true'>\n"
	    "<resource id='db' resource_agent='ocf:gaussha:opengauss' managed='%s'/>\n"
	    "<resource id='db:1' resource_agent='ocf::gaussha:opengauss' managed='%s'/>\n"
	    "</clone></resources></pacemaker-result>\n",
	    has_dc, node_maintenance, first, second);
	CHECK(snapshot_parse_status(xpath_parse(xml), &status));
	return &status;
}

static enum maintenance
mode_with(const char *first, const char *second)
{
	return snapshot_maintenance(
	    status_of("true", "false", first, second), "db", "n1");
}

static void
a_database_that_is_unmanaged_everywhere_is_in_maintenance(void)
{
	CHECK_EQ(mode_with("false", "false"), MAINTENANCE_ON);
	CHECK_EQ(mode_with("true", "true"), MAINTENANCE_OFF);
	CHECK_EQ(mode_with("true", "false"), MAINTENANCE_OFF);
	CHECK_EQ(mode_with("false", "true"), MAINTENANCE_OFF);
}

static void
the_maintenance_of_a_node_counts_where_the_primary_is(void)
{
	status_of("true", "true", "true", "true");
	CHECK_EQ(snapshot_maintenance(&status, "db", "n1"), MAINTENANCE_ON);
	CHECK_EQ(snapshot_maintenance(&status, "db", "n2"), MAINTENANCE_OFF);
	CHECK_EQ(snapshot_maintenance(&status, "db", ""), MAINTENANCE_OFF);
	CHECK_EQ(
	    snapshot_maintenance(&status, "other", "n1"), MAINTENANCE_UNKNOWN);
}

static void
only_a_node_that_has_joined_the_dc_is_online(void)
{
	status_of("true", "false", "true", "true");
	CHECK(!snapshot_is_online(&status, "n1"));
	CHECK(snapshot_is_online(&status, "n2"));
	CHECK(!snapshot_is_online(&status, "n3"));
}

static void
a_status_without_a_dc_says_nothing(void)
{
	status_of("false", "false", "true", "true");
	CHECK_EQ(
	    snapshot_maintenance(&status, "db", "n1"), MAINTENANCE_UNKNOWN);
	CHECK(!snapshot_is_online(&status, "n2"));
	CHECK_EQ(snapshot_maintenance(NULL, "db", "n1"), MAINTENANCE_UNKNOWN);
}

#define DEVICE(type) "<primitive class='stonith' type='" type "'/>"

static void
a_gate_counts_only_before_a_power_switch(void)
{
	static const char levels[] =
	    "<fencing-topology>"
	    "<fencing-level target='n1' index='1' devices='gate,power'/>"
	    "<fencing-level target='n2' index='1' devices='gate'/>"
	    "</fencing-topology>";

	read_cib(
	    JOINED, DEVICE("fence_gaussha") DEVICE("fence_scsi"), levels, "");
	CHECK(!cib.has_switch && !snapshot_is_gated(&cib, "n1"));
	read_cib(JOINED, DEVICE("fence_gaussha") DEVICE("fence_ipmilan"),
	    levels, "");
	CHECK(cib.has_switch && snapshot_is_gated(&cib, "n1"));
	CHECK(!snapshot_is_gated(&cib, "n2") && !snapshot_is_gated(&cib, "n3"));
}

CHECK_CASES(only_a_start_before_a_promoted_monitor_is_a_reload,
    the_entry_of_a_reload_stays_until_its_start_is_replaced,
    a_gate_counts_only_before_a_power_switch, rules_end_with_the_resource,
    a_value_that_may_differ_between_nodes_is_unknown,
    a_node_that_has_not_joined_proves_nothing,
    a_database_that_does_not_fit_is_not_absent, another_document_is_no_cib,
    the_values_mean_what_they_mean_to_the_agent,
    only_enabled_addresses_of_this_primary_are_found,
    nothing_but_addresses_is_published, a_property_is_set_absent_or_unknown,
    only_the_record_of_a_probe_that_found_a_running_database_is_listed,
    a_database_that_is_unmanaged_everywhere_is_in_maintenance,
    the_maintenance_of_a_node_counts_where_the_primary_is,
    only_a_node_that_has_joined_the_dc_is_online,
    only_a_joined_node_that_does_not_shut_down_is_falsely_pending,
    a_status_without_a_dc_says_nothing)
