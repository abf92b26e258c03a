/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/sync_settings.h"

#include <string.h>

#include "tests/unit/check.h"

static unsigned
gaps(const char *available, const char *level, const char *stream,
    const char *senders)
{
	const char *const columns[SYNC_SETTINGS_COLUMNS] = { "ANY 1 (n2)",
		available, level, stream, senders };
	struct sync_settings settings = { .gaps = 0x55 };

	CHECK(sync_settings_read(columns, &settings));
	CHECK_STR(settings.names, "ANY 1 (n2)");
	return settings.gaps;
}

static void
a_server_that_waits_for_its_standbys_has_no_gap(void)
{
	CHECK_EQ(gaps("off", "on", "on", "16"), 0);
	CHECK_EQ(gaps("off", "remote_apply", "on", "1"), 0);
}

static void
each_setting_by_which_it_acknowledges_alone_is_a_gap(void)
{
	CHECK_EQ(gaps("on", "on", "on", "16"), SYNC_SETTINGS_MOST_AVAILABLE);
	CHECK_EQ(gaps("off", "on", "off", "16"), SYNC_SETTINGS_NO_STREAM);
	CHECK_EQ(gaps("off", "on", "on", "0"), SYNC_SETTINGS_NO_SENDERS);
	CHECK_EQ(gaps("on", "off", "off", "0"),
	    SYNC_SETTINGS_MOST_AVAILABLE | SYNC_SETTINGS_COMMIT_LEVEL |
		SYNC_SETTINGS_NO_STREAM | SYNC_SETTINGS_NO_SENDERS);
}

static void
what_a_standby_has_in_memory_only_is_not_enough(void)
{
	static const char *const levels[] = { "off", "local", "remote_receive",
		"remote_write", "something new" };

	for (size_t i = 0; i < sizeof(levels) / sizeof(levels[0]); i++)
		CHECK_EQ(gaps("off", levels[i], "on", "16"),
		    SYNC_SETTINGS_COMMIT_LEVEL);
}

static void
a_word_that_is_not_known_is_a_gap(void)
{
	CHECK_EQ(gaps("maybe", "on", "", "16"),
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
gaps_are_told_in_one_sentence(void)
{
	char text[128], little[16];

	CHECK_STR(sync_settings_text(0, text, sizeof(text)), "");
	CHECK_STR(sync_settings_text(
		      SYNC_SETTINGS_COMMIT_LEVEL | SYNC_SETTINGS_NO_SENDERS,
		      text, sizeof(text)),
	    "synchronous_commit is below on and max_wal_senders is 0");
	CHECK_EQ(strlen(sync_settings_text(~0U, little, sizeof(little))), 15);
}

CHECK_CASES(a_server_that_waits_for_its_standbys_has_no_gap,
    each_setting_by_which_it_acknowledges_alone_is_a_gap,
    what_a_standby_has_in_memory_only_is_not_enough,
    a_word_that_is_not_known_is_a_gap, an_answer_without_a_value_is_none,
    names_that_do_not_fit_are_no_answer, gaps_are_told_in_one_sentence)
