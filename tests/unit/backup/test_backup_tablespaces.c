/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_tablespaces.h"

#include "lib/text.h"
#include "tests/unit/check.h"

#define FILES "PG_9.2_201611171_dn"

static struct backup_contents contents;
static struct backup_tablespace tablespace;

static bool
parse(const char *text, const char *externals)
{
	struct text_line line;

	return text_next_line(&text, &line) &&
	       backup_tablespace_parse(&line, externals, &tablespace);
}

static void
a_tablespace_is_found_among_the_external_directories(void)
{
	CHECK(parse("16384 /ssd/a\n", "/ssd/ab/" FILES ":/ssd/a/" FILES));
	CHECK_STR(tablespace.external, "/ssd/a/" FILES);
	CHECK(parse("16384 /ssd/a\n", "/ssd/a") &&
	      IS_STR(tablespace.external, "/ssd/a"));
	CHECK(parse("16384 /ssd/a\n", "/ssd/ab/" FILES));
	CHECK(IS_STR(tablespace.external, "") && IS_STR(tablespace.inner, ""));
	CHECK(parse("16384 /db/pg_location/a\n", "") &&
	      IS_STR(tablespace.inner, "pg_location/a"));
	CHECK(!parse("16384 /db/pg_location/../../home\n", ""));
	CHECK(
	    !parse("16384 /ssd/a /home\n", "") && !parse("../x /ssd/a\n", ""));
}

static void
external_directories_are_read_as_gs_probackup_writes_them_or_not_at_all(void)
{
	static const char *const invalid[] = { "external-dirs='/home'\n",
		"  external_dirs = '/home'\n", "EXTERNAL-DIRS = /home\n",
		"external-dirs = '/a'\nexternal-dirs = '/home'\n",
		"external-dirs = '/a''/home'\n",
		"external-dirs = '/a/../home'\n",
		"external-dirs = '/a=/home'\n", "external-dirs = '\\057home'\n",
		"external-dirs = '" };
	char split[1100];

	CHECK(backup_contents_parse_control(
	    "note = 'external'\nexternal-dirs = '/a:/b/c'\n", &contents));
	CHECK(
	    IS_EQ(contents.n, 2) && IS_STR(contents.externals[1].path, "/b/c"));
	for (size_t i = 0; i < sizeof(invalid) / sizeof(invalid[0]); i++)
		CHECK(!backup_contents_parse_control(invalid[i], &contents));
	snprintf(split, sizeof(split), "#%1022sexternal-dirs = '/home'\n", "");
	CHECK(!backup_contents_parse_control(split, &contents));
}

#define FILE_LINE(path, number)                                                \
	"{\"path\":\"" path                                                    \
	"\", \"size\":\"10\", \"external_dir_num\":\"" number "\"}\n"

static void
no_file_may_leave_its_directory(void)
{
	static const char *const invalid[] = { FILE_LINE("../x", "0"),
		FILE_LINE("base/../../x", "1"), FILE_LINE("base/..", "0"),
		FILE_LINE("/home/x", "0"), FILE_LINE("x", "2"),
		FILE_LINE("x", "-1"), "{\"pat\":\"../x\", \"path\":\"x\"}\n",
		"{\"path\":\"x" };

	CHECK(
	    backup_contents_parse_control("external-dirs = '/a'\n", &contents));
	CHECK(backup_contents_add_file(FILE_LINE("base/a..b", "0"), &contents));
	CHECK(backup_contents_add_file(FILE_LINE("1/2", "1"), &contents));
	CHECK_EQ(contents.externals[0].bytes, 10);
	for (size_t i = 0; i < sizeof(invalid) / sizeof(invalid[0]); i++)
		CHECK(!backup_contents_add_file(invalid[i], &contents));
}

CHECK_CASES(a_tablespace_is_found_among_the_external_directories,
    external_directories_are_read_as_gs_probackup_writes_them_or_not_at_all,
    no_file_may_leave_its_directory)
