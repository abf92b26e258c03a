/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/status/status_table.h"

#include <stdio.h>
#include <string.h>

#include "cli/cluster/cib.h"
#include "cli/cluster/pacemaker_state.h"
#include "cli/items.h"
#include "tests/unit/check.h"
#include "tests/unit/keeper_says.h"

static char shown[4096];
static const char *in_standby = "";
static struct status_options options;

static const char *
show(const char *text)
{
	FILE *out = fmemopen(shown, sizeof(shown), "w");

	options.in_standby = in_standby;
	status_table_print(keeper_read(text), &options, out);
	fclose(out);
	(void)keeper_read(NULL);
	return shown;
}

static bool
shows(const char *from, const char *to, const char *words)
{
	bool ok =
	    strstr(show(keeper_spoilt(keeper_says, from, to)), words) != NULL;

	if (!ok)
		printf("it shows:\n%s", shown);
	return ok;
}

static void
a_healthy_database_is_a_line_a_node_and_a_verdict(void)
{
	static const char expected[] =
	    "db: primary n1, term 7\n"
	    "NODE  KEEPER  ROLE     STATE   TERM  LSN     LAG     SYNC\n"
	    "n1    online  Primary  Normal  7     0/5000\n"
	    "n2    online  Standby  Normal  7     0/5000  0 B     Quorum\n"
	    "n3    online  Standby  Normal  7     0/4000  4096 B  Quorum\n"
	    "n2 would take over, nothing would be lost\n";

	if (strcmp(show(keeper_says), expected) != 0)
		printf("it shows:\n%s", shown);
	CHECK_STR(shown, expected);
}

static void
where_the_reason_stands_is_told_while_a_database_does_not_run(void)
{
	CHECK(shows("\"name\":\"n3\",\"has_database\":true,\"running\":true",
	    "\"name\":\"n3\",\"has_database\":true,\"running\":false",
	    "crm_mon -1 shows"));
	CHECK_LACKS(show(keeper_says), "crm_mon");
}

static void
a_state_is_told_with_its_reason(void)
{
	CHECK(shows("\"db_state\":\"Normal\",\"detail\":\"Normal\"",
	    "\"db_state\":\"Need repair\",\"detail\":\"Disconnected\"",
	    "Need repair (Disconnected)"));
	CHECK(shows("\"db_state\":\"Normal\",\"detail\":\"Normal\",\"term\":7,"
		    "\"lsn\":\"0/4000\",\"building\":false,\"percent\":-1",
	    "\"db_state\":\"Building\",\"detail\":\"Normal\",\"term\":7,"
	    "\"lsn\":\"0/4000\",\"building\":true,\"percent\":45",
	    "Building 45%"));
	CHECK(shows("\"refusing\":false", "\"refusing\":true",
	    "Normal, cut off by GaussHA"));
}

static void
a_database_that_was_given_back_is_told_to_be_nobody_s(void)
{
	static const char says[] =
	    "{\"databases\":[{\"name\":\"db\","
	    "\"view\":{\"active\":true},\"nodes\":[{\"id\":1,"
	    "\"presence\":\"heard\",\"name\":\"n1\","
	    "\"has_database\":false}]}]}";

	CHECK_HAS(show(says), "db: not managed by the cluster\n");
	CHECK_LACKS(shown, "no primary");
	CHECK_LACKS(shown, "why a database does not run");
	CHECK_HAS(shown, "n1    online  not managed\n");
	CHECK_HAS(shown, "if a start has failed");
	CHECK_LACKS(show(keeper_says), "not managed");
}

static void
a_disabled_database_is_stopped_on_purpose(void)
{
	static const struct cib cib = { .ndatabases = 1,
		.databases = { { .name = "db", .is_disabled = true } } };
	static const char says[] =
	    "{\"databases\":[{\"name\":\"db\","
	    "\"view\":{\"active\":true},\"nodes\":[{\"id\":1,"
	    "\"presence\":\"heard\",\"name\":\"n1\","
	    "\"has_database\":false}]}]}";

	options.cib = &cib;
	CHECK_HAS(show(says), "db: stopped on purpose, on all nodes\n");
	CHECK_HAS(shown, "n1    online  stopped\n");
	CHECK_LACKS(shown, "crm_mon");
	CHECK_HAS(show(keeper_says), "db: primary n1");
	options.cib = NULL;
}

static void
what_is_not_known_is_not_shown(void)
{
	CHECK(shows("\"running\":true",
	    "\"running\":false,\"wants_build\":true", "Building"));
	CHECK(shows("\"running\":true", "\"running\":false", "not running"));
	CHECK(shows(
	    "\"answered\":true", "\"answered\":false", "does not answer"));
	CHECK(shows("\"n3\",\"has_database\":true",
	    "\"n3\",\"has_database\":false", "no database"));
	CHECK(shows("\"id\":3,\"presence\":\"heard\"",
	    "\"id\":3,\"presence\":\"away\"", "\nn3    offline\n"));
	CHECK(shows("\"presence\":\"heard\",\"name\":\"n3\"",
	    "\"presence\":\"not heard yet\"", "\nnode 3  not responding\n"));
}

static void
a_node_in_standby_is_no_fault(void)
{
	static const char xml[] =
	    "<nodes><node id=\"2\" uname=\"n2\"/><node id=\"3\" uname=\"n3\">"
	    "<instance_attributes id=\"nodes-3\"><nvpair id=\"nodes-3-standby\" "
	    "name=\"standby\" value=\"on\"/></instance_attributes></node>"
	    "<node id=\"1\" uname=\"n1\"><instance_attributes id=\"nodes-1\">"
	    "<nvpair id=\"nodes-1-standby\" name=\"standby\" value=\"off\"/>"
	    "</instance_attributes></node></nodes>";
	char names[STANDBY_NODES_MAX];

	pacemaker_parse_standby_nodes(xml, strlen(xml), names);
	CHECK(items_have(names, "n3") && !items_have(names, "n1"));
	in_standby = names;
	CHECK(shows("\"name\":\"n3\",\"has_database\":true,\"running\":true",
	    "\"name\":\"n3\",\"has_database\":false,\"running\":false",
	    "node in standby"));
	CHECK_LACKS(shown, "crm_mon");
	CHECK_LACKS(show(keeper_says), "node in standby");
	in_standby = "";
}

static void
zones_and_gateways_are_shown_where_there_are_any(void)
{
	CHECK(shows("\"zone\":\"\"", "\"zone\":\"\",\"leased\":true", "LEASE"));
	CHECK(shows("\"zone\":\"\"",
	    "\"zone\":\"\",\"leased\":true,\"guard\":\"soft\"",
	    " held (soft)\n"));
	CHECK(shows("\"zone\":\"\"", "\"zone\":\"az1\"", "NODE  ZONE  KEEPER"));
	CHECK(shows("\"zone\":\"\"", "\"zone\":\"\",\"gateway\":\"2 of 2\"",
	    "SYNC    GATEWAY\n"));
}

static void
versions_are_shown_while_they_differ(void)
{
	static char same[16384];

	snprintf(same, sizeof(same), "%s",
	    keeper_spoilt(keeper_says, "\"zone\":\"\"",
		"\"zone\":\"\",\"version\":\"0.9.0\""));
	CHECK_LACKS(show(same), "0.9.0");
	show(keeper_spoilt(same, "\"n3\",\"zone\":\"\",\"version\":\"0.9.0\"",
	    "\"n3\",\"zone\":\"\",\"version\":\"0.10.0\""));
	CHECK_HAS(shown, "SYNC    VERSION\n");
	CHECK_HAS(shown, "Quorum  0.9.0\n");
	CHECK_HAS(shown, "Quorum  0.10.0\n");
}

static void
a_pause_and_the_lack_of_a_primary_are_in_the_head(void)
{
	CHECK(shows("\"held\":false", "\"held\":true",
	    "db: primary n1, term 7, promotions are paused\n"));
	CHECK(shows("\"role\":\"Primary\"", "\"role\":\"Standby\"",
	    "db: no primary, term 7\n"));
}

static void
of_two_primaries_the_recorded_one_is_meant(void)
{
	CHECK(shows("\"role\":\"Standby\"", "\"role\":\"Primary\"",
	    "db: primary n1, term 7\n"));
}

static const char *
show_change(const char *text_before, const char *text)
{
	FILE *out = fmemopen(shown, sizeof(shown), "w");
	struct keeper_status before;
	struct why why;

	CHECK(keeper_status_parse(text_before, &before, &why));
	status_table_print(keeper_read(text),
	    &(struct status_options){
		.in_standby = "", .in_color = true, .before = &before },
	    out);
	fclose(out);
	(void)keeper_read(NULL);
	keeper_status_free(&before);
	return shown;
}

static void
what_has_changed_is_marked_in_colour(void)
{
	static char gone[16384];

	snprintf(gone, sizeof(gone), "%s",
	    keeper_spoilt(keeper_says, "\"id\":3,\"presence\":\"heard\"",
		"\"id\":3,\"presence\":\"away\""));
	CHECK_LACKS(show_change(keeper_says, keeper_says), "\033[7m");
	CHECK_HAS(shown, "\nn3    \033[32monline\033[0m  ");
	CHECK_HAS(show_change(keeper_says, gone),
	    "\nn3    \033[1;31m\033[7moffline\033[0m\n");
	CHECK_HAS(shown, "\nn2    \033[32monline\033[0m ");
	CHECK_HAS(
	    show_change(gone, gone), "\nn3    \033[1;31moffline\033[0m\n");
}

static void
a_log_that_grows_is_not_marked(void)
{
	static char more[16384];

	snprintf(more, sizeof(more), "%s",
	    keeper_spoilt(keeper_says, "0/5000", "0/6000"));
	CHECK_LACKS(show_change(keeper_says, more), "\033[7m");
	CHECK_HAS(shown, "0/6000");
}

static void
a_keeper_without_a_database_is_no_fault(void)
{
	CHECK_STR(show("{\"databases\":[]}"),
	    "the keeper knows no database yet: an agent registers it "
	    "when it is started\n");
}

static void
a_build_is_no_reason_to_ask_pacemaker(void)
{
	CHECK(shows("\"n3\",\"has_database\":true,\"running\":true",
	    "\"n3\",\"has_database\":true,\"wants_build\":true", "Building"));
	CHECK_LACKS(shown, "crm_mon");
}

static void
an_offline_node_reaches_no_gateway(void)
{
	CHECK(shows("\"id\":3,\"presence\":\"heard\"",
	    "\"id\":3,\"presence\":\"away\",\"gateway\":\"1 of 1\"",
	    "\nn3    offline\n"));
}

static void
a_terminal_gets_the_addresses_that_follow_the_primary(void)
{
	static const struct cib cib = { .ndatabases = 1,
		.databases = { { .name = "db", .clone = "db-clone" } },
		.nvips = 5,
		.vips = { { "a", "a", "10.0.0.100", "", false },
		    { "b", "group", "fd00::1", "", false },
		    { "off", "group", "10.0.0.101", "", true },
		    { "reads", "reads", "10.0.0.102", "", false },
		    { "other", "other", "10.0.0.103", "", false } },
		.nbonds = 4,
		.bonds = { { "a", "db-clone", false, true, true },
		    { "group", "db-clone", false, true, true },
		    { "reads", "db-clone", false, false, true },
		    { "other", "db2-clone", false, true, true } } };

	options = (struct status_options){ .is_terminal = true, .cib = &cib };
	CHECK_HAS(show(keeper_says), "\nvirtual IP 10.0.0.100 fd00::1\n");
	CHECK(shows("\"zone\"", "\"port\":5432,\"zone\"",
	    "\nvirtual IP 10.0.0.100 fd00::1, port 5432\n"));
	options.cib = NULL;
	CHECK_HAS(show(keeper_says), "term 7\nNODE");
}

CHECK_CASES(a_terminal_gets_the_addresses_that_follow_the_primary,
    a_build_is_no_reason_to_ask_pacemaker, an_offline_node_reaches_no_gateway,
    a_disabled_database_is_stopped_on_purpose,
    a_database_that_was_given_back_is_told_to_be_nobody_s,
    a_healthy_database_is_a_line_a_node_and_a_verdict,
    where_the_reason_stands_is_told_while_a_database_does_not_run,
    a_state_is_told_with_its_reason, what_is_not_known_is_not_shown,
    zones_and_gateways_are_shown_where_there_are_any,
    a_node_in_standby_is_no_fault, versions_are_shown_while_they_differ,
    a_pause_and_the_lack_of_a_primary_are_in_the_head,
    of_two_primaries_the_recorded_one_is_meant,
    what_has_changed_is_marked_in_colour, a_log_that_grows_is_not_marked,
    a_keeper_without_a_database_is_no_fault)
