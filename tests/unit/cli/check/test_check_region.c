/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/check_facts.h"

#include <string.h>

#include "cli/check/findings.h"
#include "tests/unit/check.h"

static struct check_region region;
static struct findings findings;
static struct check_region_server *const far = &region.servers[1];

static void
secure(void)
{
	static const struct check_region_server server = { .has_answered = true,
		.values = { "uuid", "hash", "on", "/tls/crt", "/data.tls/key",
		    "none_node", "dn1", "1GB" } };

	region = (struct check_region){
		.other = { "south", 2, { "10.0.2.1", "10.0.2.2" } },
		.own = server,
		.servers = { server, server },
	};
}

static void
set_everywhere(enum check_region_setting setting, const char *value)
{
	strcpy(region.own.values[setting], value);
	strcpy(region.servers[0].values[setting], value);
	strcpy(far->values[setting], value);
}

static unsigned
count(void)
{
	static const struct cib_database of = { .name = "db",
		.datadir = "/data/" };
	static struct check_database database = { .owner = "omm" };

	database.region = region;
	findings.n = 0;
	decide_check_region(&(struct examined_database){
	    .of = &of, .database = &database, .findings = &findings });
	return findings.n;
}

static bool
finds(enum severity severity, const char *what, const char *remedy)
{
	return IS_EQ(count(), 1) &&
	       IS_EQ(findings.list[0].severity, severity) &&
	       HAS_STR(findings.list[0].what.text, what) &&
	       HAS_STR(findings.list[0].remedy, remedy);
}

static void
a_secured_link_or_none_is_no_finding(void)
{
	memset(&region, 0, sizeof(region));
	CHECK_EQ(count(), 0);
	secure();
	CHECK_EQ(count(), 0);
}

static void
a_server_that_does_not_answer_is_not_compared(void)
{
	secure();
	memset(far, 0, sizeof(*far));
	CHECK_EQ(count(), 0);
	memset(&region.own, 0, sizeof(region.own));
	CHECK_EQ(count(), 0);
	why_set(&far->denial, "no entry");
	CHECK(finds(SEVERITY_WARNING, "no entry", "on 10.0.2.2"));
}

static void
the_mode_needs_a_word_and_a_version_that_has_it(void)
{
	secure();
	set_everywhere(CHECK_REGION_UUID, "");
	CHECK(finds(SEVERITY_WARNING, "is not set", "repl_uuid"));
	secure();
	set_everywhere(CHECK_REGION_AUTH_MODE, "default");
	CHECK(finds(SEVERITY_WARNING, "is not set", "repl_uuid"));
	set_everywhere(CHECK_REGION_AUTH_MODE, "");
	CHECK_EQ(count(), 0);
}

static void
another_word_or_mode_is_a_fault(void)
{
	secure();
	strcpy(far->values[CHECK_REGION_UUID], "other");
	CHECK(finds(SEVERITY_FAULT, "differs on 10.0.2.2", "the same"));
	secure();
	strcpy(region.own.values[CHECK_REGION_AUTH_MODE], "default");
	CHECK(finds(SEVERITY_FAULT, "differs on 10.0.2.1", "the same"));
}

static void
tls_needs_files_outside_of_the_data(void)
{
	secure();
	set_everywhere(CHECK_REGION_CERTIFICATE, "server.crt");
	CHECK(finds(SEVERITY_WARNING, "in the data directory", "absolute"));
	set_everywhere(CHECK_REGION_SSL, "off");
	CHECK(finds(SEVERITY_NOTE, "ssl is off", "gaussha tls on"));
	secure();
	set_everywhere(CHECK_REGION_KEY, "/data/server.key");
	CHECK(finds(SEVERITY_WARNING, "in the data directory", "absolute"));
}

static void
only_none_node_on_both_ends_keeps_a_setting(void)
{
	secure();
	strcpy(far->values[CHECK_REGION_COPIED], "64GB");
	CHECK_EQ(count(), 0);
	strcpy(far->values[CHECK_REGION_STRATEGY], "only_sync_node");
	CHECK(finds(SEVERITY_WARNING,
	    "shared_buffers is '1GB' here and '64GB' on 10.0.2.2",
	    "none_node"));
	set_everywhere(CHECK_REGION_STRATEGY, "none_node");
	strcpy(region.own.values[CHECK_REGION_STRATEGY], "all_node");
	CHECK_EQ(count(), 1);
	set_everywhere(CHECK_REGION_COPIED, "1GB");
	CHECK_EQ(count(), 0);
}

static void
another_node_name_is_a_fault_with_tablespaces(void)
{
	secure();
	region.tablespaces.has_tablespaces = true;
	CHECK_EQ(count(), 0);
	strcpy(far->values[CHECK_REGION_NODE_NAME], "dn2");
	CHECK(finds(SEVERITY_FAULT,
	    "pgxc_node_name is dn1 here and dn2 on 10.0.2.2", "rebuild"));
	region.tablespaces.has_tablespaces = false;
	CHECK(finds(SEVERITY_WARNING, "pgxc_node_name", "rebuild"));
	secure();
	strcpy(region.tablespaces.other, "dn0");
	CHECK(finds(SEVERITY_FAULT, "cannot read it", "= 'dn0'"));
}

CHECK_CASES(another_node_name_is_a_fault_with_tablespaces,
    a_secured_link_or_none_is_no_finding,
    a_server_that_does_not_answer_is_not_compared,
    the_mode_needs_a_word_and_a_version_that_has_it,
    another_word_or_mode_is_a_fault, tls_needs_files_outside_of_the_data,
    only_none_node_on_both_ends_keeps_a_setting)
