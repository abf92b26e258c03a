/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/survey.h"

#include <string.h>

#include "lib/text.h"
#include "tests/unit/check.h"

static struct running_settings settings;

static void
add(const char *name, const char *value, const char *unit, const char *restart)
{
	const char *const columns[RUNNING_SETTINGS_COLUMNS] = { name, value,
		unit, restart, NULL };

	CHECK(survey_settings_add_row(&settings, columns));
}

static void
add_from_file(const char *name, const char *value, const char *fallback)
{
	const char *const columns[RUNNING_SETTINGS_COLUMNS] = { name, value,
		NULL, "restart", fallback };

	CHECK(survey_settings_add_row(&settings, columns));
}

static void
begin(void)
{
	settings.n = 0;
	settings.has_unread_line = false;
	add("max_connections", "200", NULL, "restart");
	add("shared_buffers", "131072", "8kB", "restart");
	add("port", "15400", NULL, NULL); /* by the command line */
	add("max_locks_per_transaction", "256", NULL, "restart");
}

static bool
pends(const char *conf, const char *names)
{
	char name[CONF_NAME_MAX], value[CONF_VALUE_MAX], found[64];
	struct text_line line;

	while (text_next_line(&conf, &line))
		survey_settings_assign(&settings,
		    conf_file_parse_line(line.at, name, value) ? name : "",
		    value);
	survey_settings_find_removed(&settings);
	survey_settings_pending(&settings, found, sizeof(found));
	if (strcmp(found, names) != 0)
		printf("pending: %s\n", found);
	return strcmp(found, names) == 0;
}

static void
what_the_file_has_otherwise_waits_for_a_restart(void)
{
	begin();
	CHECK(pends("max_connections = 200\nshared_buffers = 1GB\n", ""));
	CHECK(pends("Max_Connections = 500 # more\nshared_buffers='2GB'\r\n"
		    "port = 1\nunknown = 7\n",
	    "max_connections, shared_buffers"));
}

static void
the_last_line_of_a_name_counts(void)
{
	begin();
	CHECK(pends("max_connections = 500\nmax_connections = 200\n", ""));
	CHECK(pends("max_connections = 200\nmax_connections = 500\n",
	    "max_connections"));
}

static void
a_lower_value_is_known_as_such(void)
{
	begin();
	CHECK(pends(
	    "max_locks_per_transaction = 64\n", "max_locks_per_transaction"));
	CHECK_EQ(survey_settings_find(&settings, "max_locks_per_transaction")
		     ->change,
	    SETTING_IS_LOWERED);
	CHECK(survey_settings_find(&settings, "work_mem") == NULL);
}

static void
names_are_whole_or_left_out(void)
{
	char names[20];

	begin();
	CHECK(pends("max_connections = 1\nshared_buffers = 1\n",
	    "max_connections, shared_buffers"));
	survey_settings_pending(&settings, names, sizeof(names));
	CHECK_STR(names, "max_connections");
}

static void
strings_and_enums_wait_too(void)
{
	begin();
	add_from_file("wal_level", "hot_standby", "minimal");
	add_from_file("audit_directory", "/var/log/audit", "pg_audit");
	CHECK(pends("wal_level = Hot_Standby\n"
		    "audit_directory = '/var//log/audit/./'\n",
	    ""));
	CHECK(pends(
	    "wal_level = logical\naudit_directory = '/var/log/audit/..'\n",
	    "wal_level, audit_directory"));
}

static void
a_removed_line_waits_unless_it_had_the_default(void)
{
	begin();
	add_from_file("max_wal_senders", "16", "16");
	add_from_file("max_files_per_process", "987", "1000");
	add_from_file("wal_buffers", "2048", "-1");
	CHECK(pends("", "max_files_per_process, wal_buffers"));
	/* The line that is not understood may be the one that sets it. */
	begin();
	add_from_file("max_files_per_process", "987", "1000");
	CHECK(pends("max_files_per_process = '987\n", ""));
}

static void
an_old_name_of_an_enum_does_not_wait(void)
{
	const char *const columns[] = { "wal_level", "replica", NULL, "restart",
		"replica", "minimal replica logical" };

	begin();
	CHECK(survey_settings_add_row(&settings, columns));
	CHECK(pends("wal_level = hot_standby\n", ""));
	CHECK(pends("wal_level = Logical\n", "wal_level"));
}

CHECK_CASES(an_old_name_of_an_enum_does_not_wait, strings_and_enums_wait_too,
    a_removed_line_waits_unless_it_had_the_default,
    what_the_file_has_otherwise_waits_for_a_restart,
    the_last_line_of_a_name_counts, a_lower_value_is_known_as_such,
    names_are_whole_or_left_out)
