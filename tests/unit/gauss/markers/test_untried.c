/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/markers/untried.h"

#include <string.h>

#include "gauss/settings/conf_change.h"
#include "lib/fnv1a.h"
#include "lib/text.h"
#include "lib/wire.h"
#include "protocol/files.h"
#include "tests/unit/check.h"

enum { OLD_SERVER = 1, NEW_SERVER, NEXT_SERVER };

static struct untried list;

/* before: NULL if the file had no line. */
static void
set(const char *name, const char *before, const char *value)
{
	struct untried_change change = { .had_line = before != NULL,
		.server = OLD_SERVER };

	TEXT_COPY(change.name, name);
	TEXT_COPY(change.before, before == NULL ? "" : before);
	TEXT_COPY(change.value, value);
	change.replaced = fnv1a(change.before);
	decide_untried_add(&list, &change);
}

static const char *
notice(const char *conf, uint64_t server)
{
	decide_untried_notice(&list, conf, server);
	return list.notice.lacking;
}

static void
several_changes_keep_the_first_value(void)
{
	set("a", "1", "2");
	set("a", "2", "3");
	set("a", "2", "3");
	set("a", "3", "3");
	CHECK(IS_EQ(list.n, 1) && IS_STR(list.changes[0].before, "1"));
	set("a", "3", "1");
	CHECK_EQ(list.n, 0);
	set("a", NULL, "2");
	set("a", "2", "");
	CHECK(IS_EQ(list.n, 1) && !list.changes[0].had_line);
}

static void
an_edit_by_hand_is_never_undone(void)
{
	set("a", "1", "2");
	CHECK(!decide_untried_undo(&list, "a = 2\nA = 5\n"));
	CHECK(!decide_untried_undo(&list, "#a = 2\n"));
	set("a", "5", "2");
	CHECK_STR(list.changes[0].before, "5");
	set("a", "6", "6");
	CHECK_EQ(list.n, 0);
}

static void
only_a_server_that_started_with_a_change_settles_it(void)
{
	set("a", "1", "2");
	decide_untried_settle(&list, 0);
	decide_untried_settle(&list, OLD_SERVER);
	CHECK(decide_untried_undo(&list, "a = '2'\r\n"));
	decide_untried_settle(&list, NEW_SERVER);
	decide_untried_redone(&list, NEW_SERVER, 77);
	decide_untried_settle(&list, NEW_SERVER);
	CHECK_EQ(list.n, 1);
	decide_untried_settle(&list, NEXT_SERVER);
	CHECK_EQ(list.n, 0);
	CHECK(IS_EQ(list.notice.last_s, 77) && IS_STR(list.notice.last, "a"));
}

static void
the_notice_ends_with_the_value_or_the_server(void)
{
	const char *conf = "a = 2\nb = 2\nc = 2\n";

	set("a", "1", "2");
	set("b", "1", "2");
	set("c", NULL, "2");
	list.changes[1].is_reloadable = true;
	CHECK_STR(notice(conf, OLD_SERVER), "");
	CHECK(decide_untried_undo(&list, conf));
	CHECK_STR(notice("", 0), "a, c");
	decide_untried_redone(&list, NEW_SERVER, 77);
	CHECK_STR(notice(conf, NEW_SERVER), "a, c");
	CHECK_STR(notice("a = 1\nc = 2\n", NEW_SERVER), "c");
	CHECK_STR(notice(conf, NEXT_SERVER), "");
}

static void
a_failure_for_another_cause_leaves_no_notice(void)
{
	set("a", "1", "2");
	CHECK(decide_untried_undo(&list, "a = 2\n"));
	decide_untried_redone(&list, 0, 77);
	CHECK_STR(notice("a = 2\n", 0), "");
	CHECK(IS_EQ(list.n, 1) && IS_EQ(list.notice.last_s, 0));
}

static void
a_full_list_fits_into_its_file_and_its_notice(void)
{
	static unsigned char bytes[UNTRIED_BYTES_MAX];
	size_t n;
	char name[CONF_NAME_MAX], value[CONF_VALUE_MAX] = "";

	memset(value, 'v', sizeof(value) - 1);
	for (unsigned i = 0; i <= UNTRIED_MAX; i++) {
		snprintf(name, sizeof(name), "%063u", i);
		set(name, value + 1, value);
		list.changes[list.n - 1].is_undone = true;
	}
	CHECK_HAS(notice("", 0), "02, ...");
	n = FILES_PUT(bytes, sizeof(bytes) - 1, NULL, STORED_UNTRIED, &list);
	(void)FILES_GET(bytes, n - 1, NULL, STORED_UNTRIED, &list);
	CHECK_EQ(list.n, 0);
	(void)FILES_GET(bytes, n, NULL, STORED_UNTRIED, &list);
	CHECK_STR(list.changes[UNTRIED_MAX - 1].name, name);
}

static void
an_added_line_is_removed_without_a_trace(void)
{
	char text[64];

	CHECK_GT(conf_text_set(
		     "b = 1\r\na = '2'\r\n", "a", NULL, text, sizeof(text)),
	    0);
	CHECK_STR(text, "b = 1\r\n");
	CHECK_GT(
	    conf_text_set("a = '2' # mine\n", "a", NULL, text, sizeof(text)),
	    0);
	CHECK_STR(text, " # mine\n");
	CHECK_EQ(conf_text_set("#a = 2\n", "a", NULL, text, sizeof(text)), 0);
}

static void
a_refused_change_is_kept_until_the_primary_has_copied_it(void)
{
	set("a", "1", "2");
	list.changes[0].is_awaited = true;
	decide_untried_begin(&list, "a = 1\n");
	decide_untried_settle(&list, NEW_SERVER);
	CHECK(IS_EQ(list.n, 1) && !list.notice.is_on_trial);
	decide_untried_begin(&list, "a = 2\n");
	CHECK(list.notice.is_on_trial);
	decide_untried_settle(&list, NEXT_SERVER);
	CHECK_EQ(list.n, 0);
}

static void
a_removed_line_is_undone_while_it_is_missing(void)
{
	set("a", "1", "2");
	set("a", "2", UNTRIED_NO_LINE);
	CHECK(IS_EQ(list.n, 1) && IS_STR(list.changes[0].before, "1"));
	CHECK(!decide_untried_undo(&list, "a = ''\n"));
	CHECK(decide_untried_undo(&list, "#a = 2\n"));
	set("a", NULL, "1");
	CHECK_EQ(list.n, 0);
	set("b", NULL, "2");
	set("b", "2", UNTRIED_NO_LINE);
	set("c", NULL, UNTRIED_NO_LINE);
	CHECK_EQ(list.n, 0);
}

static void
a_protection_is_never_undone(void)
{
	static const char conf[] =
	    "ssl = on\nssl_key_file = k\nenable_thread_pool = on\n"
	    "audit_enabled = off\n";

	set("ssl", "off", "on");
	set("ssl_key_file", NULL, "k");
	set("enable_thread_pool", NULL, "on");
	set("fsync", "off", UNTRIED_NO_LINE);
	CHECK(!decide_untried_undo(&list, conf));
	set("audit_enabled", NULL, "off");
	CHECK(decide_untried_undo(&list, conf));
	CHECK_STR(notice(conf, 0), "audit_enabled");
}

static void
another_known_cause_clears_the_changes(void)
{
	struct start_failure failure = { START_CAUSE_FILES,
		{ "directory \"/ts\" does not exist" } };

	set("max_connections", "200", "300");
	CHECK(decide_untried_is_cleared(&list, &failure));
	set("nvm_file_path", NULL, "/nvm");
	why_set(&failure.message, "could not open \"/nvm\": Permission denied");
	CHECK(!decide_untried_is_cleared(&list, &failure));
	failure = (struct start_failure){ START_CAUSE_UNKNOWN, { "" } };
	CHECK(!decide_untried_is_cleared(&list, &failure));
	failure.cause = START_CAUSE_PORT;
	CHECK(decide_untried_is_cleared(&list, &failure));
}

CHECK_CASES(a_protection_is_never_undone,
    another_known_cause_clears_the_changes,
    a_removed_line_is_undone_while_it_is_missing,
    a_refused_change_is_kept_until_the_primary_has_copied_it,
    several_changes_keep_the_first_value, an_edit_by_hand_is_never_undone,
    only_a_server_that_started_with_a_change_settles_it,
    the_notice_ends_with_the_value_or_the_server,
    a_failure_for_another_cause_leaves_no_notice,
    a_full_list_fits_into_its_file_and_its_notice,
    an_added_line_is_removed_without_a_trace)
