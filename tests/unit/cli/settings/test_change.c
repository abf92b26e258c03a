/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/settings/change.h"

#include <stdio.h>
#include <string.h>

#include "cli/settings/differences.h"
#include "gauss/settings/conf_change.h"
#include "gauss/settings/fingerprint.h"
#include "gauss/settings/setting_table.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/settings_lines.h"

#define LOCAL   "local all all trust\n"
#define NODE    "host all omm 10.0.0.2/32 trust\n"
#define CLIENTS "host all all 10.0.0.100/24 sha256\n"
#define HBA     LOCAL NODE CLIENTS
#define APP     "host all app 10.5.0.0/16 sha256"

static const struct change_facts node = { .owner = "omm",
	.nodes = { 1, { { .host = "10.0.0.2", .local_host = "10.0.0.1" } } } };
static struct change change;
static struct why why;
static char text[CHANGE_TEXT_MAX];

static bool
parses(enum change_kind kind, const char *operand)
{
	change.kind = kind;
	change.n = 0;
	return change_add(&change, operand, &why);
}

/* Returns the value as another node receives it. */
static const char *
received(const char *operand)
{
	return parses(CHANGE_SET, operand) && change_format(&change, text) &&
		       change_parse(text, &change, &why)
		   ? change.items[0].value
		   : why.text;
}

static bool
may_set(const char *operand)
{
	return parses(CHANGE_SET, operand) &&
	       decide_setting_may_set(
		   change.items[0].name, change.items[0].value, &why);
}

static const char *
added(const char *before, const char *rule, uint32_t position)
{
	hba_edit_add(before, rule, position, &node.nodes, text);
	return text;
}

static const char *
removed(const char *before, const char *rule)
{
	hba_edit_remove(before, rule, text);
	return text;
}

static bool
may_edit(enum change_kind kind, const char *rule)
{
	return parses(kind, rule) &&
	       decide_change_rule(&change, &node, HBA,
		   kind == CHANGE_ADD ? added(HBA, rule, 0)
				      : removed(HBA, rule),
		   &why);
}

static const char *
compared(const struct settings_reply *first, const struct settings_reply *other,
    const char *database)
{
	const struct node_files nodes[] = { { "n1", first }, { "n2", other },
		{ "n3", other } };
	FILE *out = fmemopen(text, sizeof(text), "w");

	text[0] = '\0';
	(void)differences_print(nodes, 3, true, database, out);
	fclose(out);
	return text;
}

static void
values_arrive_as_they_were_meant(void)
{
	CHECK(IS_STR(received(" Work_Mem = 64MB "), "64MB"));
	CHECK(IS_STR(change.items[0].name, "work_mem"));
	CHECK(IS_STR(received("a="), ""));
	CHECK(IS_STR(received("a=''"), ""));
	CHECK(IS_STR(received("a=%m "), "%m "));
	CHECK(IS_STR(received("a='''it'' '"), "'it' "));
	CHECK(IS_STR(received("a=\"$user\",public"), "\"$user\",public"));
	CHECK(IS_STR(received("a=cp %p x; b=<&#\\\xd6\xd0"),
	    "cp %p x; b=<&#\\\xd6\xd0"));
}

static void
malformed_settings_are_refused(void)
{
	static const char *const bad[] = { "", "a", "=1", "a b=1", "1a=1",
		"a='", "a='x", "a='x'y'", "a=1\nport=2", "a=\u2018x\u2019" };

	for (size_t i = 0; i < sizeof(bad) / sizeof(bad[0]); i++)
		CHECK(!parses(CHANGE_SET, bad[i]));
	CHECK(parses(CHANGE_SET, "a=1") && !change_add(&change, "A=2", &why));
	CHECK(!change_parse("set 0 0 a=1", &change, &why));
	CHECK(!change_parse("set 0 0 a=%0A;", &change, &why));
}

static void
settings_of_gaussha_and_of_one_node_are_refused(void)
{
	CHECK(!may_set("Synchronous_Standby_Names=*"));
	CHECK(!may_set("synchronous_commit=local"));
	CHECK(!may_set("track_activities=No"));
	CHECK(!may_set("wal_receiver_status_interval=0s"));
	CHECK(!may_set("replconninfo3=") && !may_set("include=x"));
	CHECK(may_set("synchronous_commit=remote_apply"));
	CHECK(may_set("wal_receiver_status_interval=10s"));
	CHECK(may_set("archive_command=true") && may_set("ssl=on"));
}

static void
rules_that_the_server_may_reject_are_refused(void)
{
	static const char *const bad[] = { "", "# x", "host all app sha256",
		"host all app 10.5.0.0/33 md5", "host all app 10.5.0.1 md5",
		"host all app all", "host all app all scram-sha-256",
		"host all app all md5 x", "host all app all md5 map=x",
		"host all app all cert", "host all app all pam",
		"host all @users all md5", "hostssl all app all md5",
		"host,local all app all md5", "HOST all app all md5" };

	for (size_t i = 0; i < sizeof(bad) / sizeof(bad[0]); i++)
		CHECK(!may_edit(CHANGE_ADD, bad[i]));
	CHECK(may_edit(CHANGE_ADD, "host a,b \"c d\" fd00::/64 sha256 # new"));
	CHECK(may_edit(CHANGE_ADD, "host all app 10.5.0.0 255.255.0.0 md5"));
}

static void
the_nodes_and_the_keeper_stay_admitted(void)
{
	CHECK(!may_edit(CHANGE_REMOVE, "host all omm 10.0.0.2/32"));
	CHECK(!may_edit(CHANGE_ADD, "host postgres omm 10.0.0.2/32 reject"));
	CHECK(!may_edit(CHANGE_REMOVE, "local all all"));
	CHECK(!may_edit(CHANGE_ADD, "local all omm sha256"));
	CHECK(may_edit(CHANGE_ADD, "local all app sha256"));
	CHECK(may_edit(CHANGE_ADD, "host all all 0.0.0.0/0 reject"));
}

static void
a_rule_goes_before_the_first_that_would_hide_it(void)
{
	CHECK(IS_STR(added(HBA, APP, 0), HBA APP "\n"));
	CHECK(IS_STR(added(HBA, "host all bob 10.0.0.0/25 reject", 0),
	    LOCAL NODE "host all bob 10.0.0.0/25 reject\n" CLIENTS));
	CHECK(IS_STR(added("#\r\nhost all all all reject\r\n" APP, APP, 0),
	    "#\r\n" APP "\r\nhost all all all reject\r\n"));
	CHECK(IS_STR(added("# end", APP, 0), "# end\n" APP "\n"));
}

static void
a_rule_replaces_one_for_the_same_connections(void)
{
	CHECK(IS_STR(
	    added("host all app 10.5.1.1/16 md5\n" HBA, APP, 0), APP "\n" HBA));
	CHECK(
	    IS_STR(added(APP "\t# kept\n" HBA, APP, 0), APP "\t# kept\n" HBA));
}

static void
a_rule_takes_its_position_from_another_node(void)
{
	static const char other[] = LOCAL NODE APP "\n" CLIENTS;
	uint32_t position = hba_edit_position(other, APP, &node.nodes);

	CHECK(IS_STR(added(HBA, APP, position), other));
	CHECK(IS_STR(added(HBA APP, APP, position), other));
	CHECK(IS_STR(added(APP "\n" HBA, APP, position), other));
	CHECK(IS_STR(added(other, APP, position), other));
}

static void
an_earlier_rule_for_some_connections_is_named(void)
{
	static const char rule[] = "host all bob 10.0.0.0/8 reject";
	const char *rules = added(HBA, rule, 0);
	char rival[HBA_EDIT_RULE_MAX];

	CHECK(hba_edit_next_rival(&rules, rule, rival));
	CHECK(IS_STR(rival, "host all all 10.0.0.100/24 sha256"));
	rules = added(HBA, APP, 0);
	CHECK(!hba_edit_next_rival(&rules, APP, rival));
}

static void
a_rule_is_removed_however_it_is_written(void)
{
	CHECK(IS_STR(
	    removed(HBA CLIENTS, "host all all 10.0.0.0/24"), LOCAL NODE));
	CHECK(IS_STR(removed(HBA, "host all all 10.0.0.0 255.255.255.0 sha256"),
	    LOCAL NODE));
	CHECK(IS_STR(removed(HBA, "host all all 10.0.0.0/24 md5"), HBA));
	CHECK(IS_STR(removed(HBA, "host all \"all\" 10.0.0.0/24"), HBA));
	CHECK(IS_STR(removed(HBA, "host all all 10.0.0.0/16"), HBA));
}

static void
only_shared_settings_change_the_hash(void)
{
	uint16_t mark = fingerprint_hash_conf("a=1\nb=2\n");

	CHECK(IS_EQ(mark,
	    fingerprint_hash_conf(
		"a=0\nB = '2' # x\r\nport=1\nsynchronous_standby_names='*'\na 1")));
	CHECK(IS_NE(mark, fingerprint_hash_conf("a=2\nb=1\n")));
}

#define VALUES(first, second) reply_of_files(first, second, "")
#define RULES(text)           reply_of_files(NULL, NULL, text)

static void
differences_are_named_with_their_commands(void)
{
	CHECK(IS_STR(compared(VALUES(NULL, NULL), VALUES("1", NULL), ""), ""));
	CHECK(IS_STR(compared(VALUES(NULL, NULL), VALUES("1", "2"), "db"),
	    "a is '1' on n1, but '2' on n2, '2' on n3: run gaussha set a=1 --db db --apply\n"));
	CHECK(IS_STR(compared(RULES(APP "\n"),
			 RULES("host all app 10.5.0.0/16 md5\n"), ""),
	    "pg_hba.conf has a rule on n1 that is missing on n2, n3: run gaussha hba add '" APP
	    "' --apply\n"));
	CHECK(IS_STR(compared(RULES(""), RULES(APP "\n"), ""),
	    "pg_hba.conf has a rule on n2, n3 that is missing on n1: run gaussha hba remove '" APP
	    "' --apply\n"));
	CHECK(
	    strstr(compared(RULES(APP "\n" LOCAL), RULES(LOCAL APP "\n"), ""),
		"another order on n3 than on n1: run gaussha hba add '" APP) !=
	    NULL);
}

static void
a_rejected_value_gets_the_units_of_its_setting(void)
{
	static const char invalid[] =
	    "invalid value for parameter \"work_mem\": \"32mb\"";
	struct why remedy = { "" };

	decide_change_explain_unit(invalid, "mem", "kB", &remedy);
	decide_change_explain_unit(invalid, "work_mem", "", &remedy);
	CHECK_STR(remedy.text, "");
	decide_change_explain_unit(invalid, "work_mem", "kB", &remedy);
	CHECK(strstr(remedy.text, "kB, MB or GB") != NULL);
	decide_change_explain_unit(
	    "invalid value for parameter \"session_timeout\": \"5m\"",
	    "session_timeout", "s", &remedy);
	CHECK(strstr(remedy.text, "s, min, h") != NULL);
	decide_change_explain_unit(
	    "1 is outside the valid range for parameter \"shared_buffers\" (16 .. 1073741823)",
	    "shared_buffers", "8kB", &remedy);
	CHECK(strstr(remedy.text, "range, which is in units of 8kB") != NULL);
}

static void
a_default_is_not_the_word_default(void)
{
	CHECK(IS_STR(received("a=default"), "default") &&
	      !change.items[0].is_default);
	change.n = 0;
	CHECK(!change_add_default(&change, "a=1", &why));
	CHECK(!change_add_default(&change, "", &why));
	CHECK(change_add_default(&change, "Work_Mem", &why));
	CHECK(!change_add_default(&change, "work_mem", &why));
	CHECK(
	    change_format(&change, text) && change_parse(text, &change, &why));
	CHECK(IS_STR(change.items[0].name, "work_mem") &&
	      change.items[0].is_default);
}

static void
a_default_removes_every_line_of_the_setting(void)
{
	strcpy(text, "a = 1\r\n#a = 2\nab = 3\ninclude 'x'\n A '4' # why\na=5");
	conf_text_unset(text, "a");
	CHECK_STR(text, "#a = 2\nab = 3\ninclude 'x'\n# why\n");
}

static const char *
archive_of(const char *operand)
{
	return parses(CHANGE_SET, operand) &&
		       decide_change_archive(change.items, text)
		   ? text
		   : "";
}

static void
only_a_certain_archive_is_tried(void)
{
	CHECK_STR(
	    archive_of(
		"archive_command=/usr/bin/env A=1 /lib/gaussha-archive %p /mnt/a/%f"),
	    "/mnt/a");
	CHECK_STR(archive_of("archive_command=cp %p /mnt/a/%f"), "/mnt/a");
	CHECK_STR(archive_of("archive_command=ssh far test -f /mnt/a/%f"), "");
	CHECK_STR(archive_of("archive_command=cp %p /mnt/$HOSTNAME/%f"), "");
	CHECK_STR(archive_of("log_line_prefix=cp %p /mnt/a/%f"), "");
}

static void
a_default_that_the_primary_spells_out_is_in_effect(void)
{
	change = (struct change){ .kind = CHANGE_SET };
	CHECK(change_add_default(&change, "archive_timeout", &why));
	strcpy(change.items[0].value, "0");
	CHECK(decide_change_is_in_effect(&change, "port = 1\n"));
	CHECK(decide_change_is_in_effect(&change, "archive_timeout = '0'\n"));
	CHECK(!decide_change_is_in_effect(
	    &change, "archive_timeout = 0\narchive_timeout = 7min\n"));
	CHECK(change_add(&change, "work_mem=8MB", &why));
	CHECK(decide_change_is_in_effect(&change, "work_mem='8MB'\n"));
	CHECK(!decide_change_is_in_effect(&change, "archive_timeout = 0\n"));
}

CHECK_CASES(a_default_is_not_the_word_default,
    a_default_that_the_primary_spells_out_is_in_effect,
    a_default_removes_every_line_of_the_setting,
    only_a_certain_archive_is_tried,
    a_rejected_value_gets_the_units_of_its_setting,
    values_arrive_as_they_were_meant, malformed_settings_are_refused,
    settings_of_gaussha_and_of_one_node_are_refused,

    rules_that_the_server_may_reject_are_refused,
    the_nodes_and_the_keeper_stay_admitted,
    a_rule_goes_before_the_first_that_would_hide_it,
    a_rule_replaces_one_for_the_same_connections,
    a_rule_takes_its_position_from_another_node,
    an_earlier_rule_for_some_connections_is_named,
    a_rule_is_removed_however_it_is_written,
    only_shared_settings_change_the_hash,
    differences_are_named_with_their_commands)
