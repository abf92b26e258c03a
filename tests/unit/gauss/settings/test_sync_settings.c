/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/sync_settings.h"

#include <string.h>

#include "lib/why.h"
#include "tests/unit/check.h"

static unsigned
bypasses(const char *available, const char *level, const char *stream,
    const char *senders)
{
	const char *const columns[SYNC_SETTINGS_COLUMNS] = { "ANY 1 (n2)",
		available, level, stream, senders };
	struct sync_settings settings = { .bypasses = 0x55 };

	CHECK(sync_settings_read(columns, &settings));
	CHECK_STR(settings.names, "ANY 1 (n2)");
	return settings.bypasses;
}

static void
a_server_that_waits_for_its_standbys_has_no_bypass(void)
{
	CHECK_EQ(bypasses("off", "on", "on", "16"), 0);
	CHECK_EQ(bypasses("off", "remote_apply", "on", "1"), 0);
}

static void
each_setting_by_which_it_acknowledges_alone_is_a_bypass(void)
{
	CHECK_EQ(
	    bypasses("on", "on", "on", "16"), SYNC_SETTINGS_MOST_AVAILABLE);
	CHECK_EQ(bypasses("off", "on", "off", "16"), SYNC_SETTINGS_NO_STREAM);
	CHECK_EQ(bypasses("off", "on", "on", "0"), SYNC_SETTINGS_NO_SENDERS);
	CHECK_EQ(bypasses("on", "off", "off", "0"),
	    SYNC_SETTINGS_MOST_AVAILABLE | SYNC_SETTINGS_COMMIT_LEVEL |
		SYNC_SETTINGS_NO_STREAM | SYNC_SETTINGS_NO_SENDERS);
}

static void
what_a_standby_has_in_memory_only_is_not_enough(void)
{
	static const char *const levels[] = { "off", "local", "remote_receive",
		"remote_write", "something new" };

	for (size_t i = 0; i < sizeof(levels) / sizeof(levels[0]); i++)
		CHECK_EQ(bypasses("off", levels[i], "on", "16"),
		    SYNC_SETTINGS_COMMIT_LEVEL);
}

static void
a_word_that_is_not_known_is_a_bypass(void)
{
	CHECK_EQ(bypasses("maybe", "on", "", "16"),
	    SYNC_SETTINGS_MOST_AVAILABLE | SYNC_SETTINGS_NO_STREAM);
}

static void
an_answer_without_a_value_is_none(void)
{
	for (int i = 0; i < SYNC_SETTINGS_COLUMNS; i++) {
		const char *columns[SYNC_SETTINGS_COLUMNS] = { "", "off", "on",
			"on", "16" };
		struct sync_settings settings;

		columns[i] = NULL;
		CHECK(!sync_settings_read(columns, &settings));
	}
}

static void
names_that_do_not_fit_are_no_answer(void)
{
	char names[SYNC_SETTINGS_NAMES_MAX + 1];
	const char *const columns[SYNC_SETTINGS_COLUMNS] = { names, "off", "on",
		"on", "16" };
	struct sync_settings settings;

	memset(names, 'a', sizeof(names));
	names[SYNC_SETTINGS_NAMES_MAX - 1] = '\0';
	CHECK(sync_settings_read(columns, &settings));
	names[SYNC_SETTINGS_NAMES_MAX - 1] = 'a';
	names[SYNC_SETTINGS_NAMES_MAX] = '\0';
	CHECK(!sync_settings_read(columns, &settings));
}

static void
bypasses_are_told_in_one_sentence(void)
{
	char text[128], little[16];

	CHECK_STR(sync_settings_text(0, text, sizeof(text)), "");
	CHECK_STR(sync_settings_text(
		      SYNC_SETTINGS_COMMIT_LEVEL | SYNC_SETTINGS_NO_SENDERS,
		      text, sizeof(text)),
	    "synchronous_commit is below on and max_wal_senders is 0");
	CHECK_EQ(strlen(sync_settings_text(~0U, little, sizeof(little))), 15);
}

static void
a_bypass_that_needs_a_restart_is_named(void)
{
	struct why why;

	CHECK(!sync_settings_close(
	    NULL, NULL, MOMENT_UNSET, SYNC_SETTINGS_NO_SENDERS, &why));
	CHECK_STR(
	    why.text, "max_wal_senders is 0, which only a restart changes");
	CHECK(!sync_settings_close(
	    NULL, NULL, MOMENT_UNSET, SYNC_SETTINGS_NORMAL_MODE, &why));
	CHECK_HAS(why.text, "as Normal, without replication, which only");
}

static struct sync_rule
rule(const char *text)
{
	struct sync_rule value = { 0 };
	struct why why = { "" };

	CHECK(sync_names_parse(text, &value, &why));
	if (why.text[0] != '\0')
		printf("%s\n", why.text);
	return value;
}

static int
refuses(const char *text)
{
	struct sync_rule untouched = { .ngroups = 42 };
	struct why why = { "" };

	return !sync_names_parse(text, &untouched, &why) &&
	       IS_EQ(untouched.ngroups, 42) && IS_NE(why.text[0], '\0');
}

static void
no_names_are_no_rule(void)
{
	CHECK_EQ(rule("").ngroups, 0);
	CHECK_EQ(rule("  \t").ngroups, 0);
}

static void
a_plain_list_wants_one_of_them(void)
{
	struct sync_rule r = rule("a, b ,c-1.x");

	CHECK(IS_EQ(r.ngroups, 1) && IS_EQ(r.groups[0].k, 1));
	CHECK_EQ(r.groups[0].nmembers, 3);
	CHECK_STR(r.groups[0].members[2], "c-1.x");
	CHECK_EQ(rule("2").groups[0].nmembers, 1);
	CHECK_EQ(rule("2,a").groups[0].nmembers, 2);
}

static void
a_number_before_the_list_is_how_many(void)
{
	CHECK_EQ(rule("2 (a,b)").groups[0].k, 2);
	CHECK_EQ(rule("FIRST 1 (a,b)").groups[0].k, 1);
	CHECK_EQ(rule("ANY 2(a,b,c)").groups[0].k, 2);
	CHECK_EQ(rule("ANY 1 (\"a b\",\"c\"\"d\")").groups[0].nmembers, 2);
	/* In small letters they are names. */
	CHECK_EQ(rule("any,first").groups[0].nmembers, 2);
}

static void
several_groups_are_all_kept(void)
{
	struct sync_rule r = rule("ANY 1 (a,b), ANY 2 (c,d)");

	CHECK_EQ(r.ngroups, 2);
	CHECK(
	    IS_EQ(r.groups[1].k, 2) && sync_names_group_has(&r.groups[1], "d"));
}

static void
names_are_the_same_in_any_case(void)
{
	struct sync_rule r = rule("Node1");

	CHECK(sync_names_group_has(&r.groups[0], "node1"));
	CHECK(!sync_names_group_has(&r.groups[0], "node"));
}

static void
what_promises_nothing_sure_is_refused(void)
{
	CHECK(refuses("*"));
	CHECK(refuses("ANY 1 (a,*)"));
	CHECK(refuses("\"*\""));
	CHECK(refuses("2 (a,A)"));
	CHECK(refuses("3 (a,b)"));
	CHECK(refuses("0 (a)"));
	CHECK(refuses("99999999999 (a)"));
}

static void
what_the_server_would_refuse_is_refused(void)
{
	static const char *const texts[] = { ",", "a,", "a b", "ANY (a)",
		"ANY 1 a", "ANY 1 (a", "ANY 1 (a))", "ANY 1 ()", "ANY 1 (a),",
		"ANY 1 (a), b", "\"a", "a;b", "(a)", "\"\"", "1 (a), 1 (b)" };

	for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++)
		if (!refuses(texts[i])) {
			printf("%s\n", texts[i]);
			CHECK(0);
		}
}

static void
what_does_not_fit_is_refused_not_cut(void)
{
	char name[SYNC_NAME_MAX + 1];

	memset(name, 'x', sizeof(name) - 1);
	name[SYNC_NAME_MAX] = '\0';
	CHECK(refuses(name));
	name[SYNC_NAME_MAX - 1] = '\0';
	CHECK_STR(rule(name).groups[0].members[0], name);
	CHECK(refuses("a,b,c,d,e,f,g,h,i,j"));
	CHECK_EQ(rule("a,b,c,d,e,f,g,h,i").groups[0].nmembers, 9);
	CHECK(refuses("ANY 1 (a), ANY 1 (b), ANY 1 (c), ANY 1 (d), "
		      "ANY 1 (e)"));
}

CHECK_CASES(a_server_that_waits_for_its_standbys_has_no_bypass,
    each_setting_by_which_it_acknowledges_alone_is_a_bypass,
    what_a_standby_has_in_memory_only_is_not_enough,
    a_word_that_is_not_known_is_a_bypass, an_answer_without_a_value_is_none,
    names_that_do_not_fit_are_no_answer, bypasses_are_told_in_one_sentence,
    a_bypass_that_needs_a_restart_is_named, no_names_are_no_rule,
    a_plain_list_wants_one_of_them, a_number_before_the_list_is_how_many,
    several_groups_are_all_kept, names_are_the_same_in_any_case,
    what_promises_nothing_sure_is_refused,
    what_the_server_would_refuse_is_refused,
    what_does_not_fit_is_refused_not_cut)
