/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/settings/listening.h"

#include "cli/cluster/cib.h"
#include "cli/settings/hba_edit.h"
#include "lib/text.h"
#include "tests/unit/check.h"

static const char *
on_second_node(const char *typed)
{
	static const struct hba_nodes nodes = { 2,
		{ { .host = "10.0.0.1", .local_host = "10.0.0.2" },
		    { .host = "10.0.0.3", .local_host = "10.0.0.2" } } };
	static char value[CONF_VALUE_MAX];

	TEXT_COPY(value, typed);
	decide_listening_for_node(&nodes, value);
	return value;
}

static void
each_node_listens_on_its_own_address_once(void)
{
	CHECK_STR(on_second_node("localhost, 10.0.0.1,10.0.0.9,10.0.0.9"),
	    "localhost,10.0.0.9,10.0.0.2");
	CHECK_STR(on_second_node("10.0.0.2,fd00::9"), "10.0.0.2,fd00::9");
	CHECK_STR(on_second_node(""), "10.0.0.2");
	CHECK_STR(on_second_node("*"), "*");
}

static void
only_the_virtual_ip_of_another_database_may_be_dropped(void)
{
	static const struct cib cib = { .ndatabases = 2,
		.databases = { { .clone = "db-clone" },
		    { .clone = "sales-clone" } },
		.nvips = 3,
		.vips = { { "vip", "vip", "10.0.0.9", "", false },
		    { "read", "read", "10.0.0.8", "", false },
		    { "other", "other", "10.0.0.7", "", false } },
		.nbonds = 2,
		.bonds = { { .what = "vip", .with = "db-clone" },
		    { .what = "other", .with = "sales-clone" } } };
	const struct cib_database *db = &cib.databases[0];
	struct why why;

	CHECK(decide_listening_keeps_vips(
	    "*", "10.0.0.9,10.0.0.8", &cib, db, &why));
	CHECK(!decide_listening_keeps_vips("*", "10.0.0.9", &cib, db, &why));
	CHECK_HAS(why.text, "10.0.0.8");
	CHECK(!decide_listening_keeps_vips("10.0.0.9", "", &cib, db, &why));
	CHECK(decide_listening_keeps_vips("localhost", "", &cib, db, &why));
}

CHECK_CASES(each_node_listens_on_its_own_address_once,
    only_the_virtual_ip_of_another_database_may_be_dropped)
