/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/outside_parts.h"

#include "gauss/markers/last_run.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

#define KEPT    ".before-19700101-000001"
#define OWN     "disk [2]/PG_9.2_201611171_dn"
#define OTHERS  "disk [2]/PG_9.2_201611171_other_dn"
#define SEGMENT "/000000010000000000000003"

static struct scratch scratch;
static struct last_run last;
static struct why why;

static const char *
at(const char *name)
{
	static char paths[2][PATH_MAX];
	static unsigned turn;
	char *path = paths[turn++ % 2];

	snprintf(path, PATH_MAX, "%.200s/%s", scratch.root, name);
	return path;
}

static bool
exists(const char *name)
{
	return IS_EQ(access(at(name), F_OK), 0);
}

static void
make_database(void)
{
	static const char *const directories[] = { "db", "db/pg_tblspc", "wal",
		"wal" SEGMENT, "disk [2]", OWN, OWN "/16384", OTHERS,
		OTHERS "/16384", "empty" };

	scratch = scratch_make();
	for (size_t i = 0; i < sizeof(directories) / sizeof(*directories); i++)
		CHECK_EQ(mkdir(at(directories[i]), 0700), 0);
	CHECK_EQ(symlink(at("wal"), at("db/pg_xlog")), 0);
	CHECK_EQ(symlink(at("db/pg_location/a"), at("db/pg_tblspc/1")), 0);
	CHECK_EQ(symlink(at("empty"), at("db/pg_tblspc/2")), 0);
	CHECK_EQ(symlink(at("disk [2]"), at("db/pg_tblspc/3")), 0);
	strcpy(last.directory, at("db"));
	outside_parts_learn(&last);
}

static void
the_parts_outside_are_stored(void)
{
	static char text[LAST_RUN_TEXT_MAX], wanted[2 * PATH_MAX];
	static struct last_run again;

	make_database();
	snprintf(wanted, sizeof(wanted), "%s\t%s", at("empty"), at("disk [2]"));
	strcpy(last.datadir, "/db");
	strcpy(last.file_system.mount, "/");
	CHECK(IS_GT(last_run_format(&last, text), 0) &&
	      last_run_parse(text, &again));
	CHECK_STR(again.wal, at("wal"));
	CHECK_STR(again.tablespaces, wanted);
	scratch_drop(&scratch);
}

static void
only_own_parts_with_data_are_renamed(void)
{
	make_database();
	CHECK(outside_parts_keep(&last, "dn", 1, &why));
	CHECK(exists("wal" KEPT SEGMENT) && exists("wal"));
	CHECK(exists(OWN KEPT "/16384") && exists(OTHERS "/16384"));
	CHECK(!exists("wal" SEGMENT) && !exists(OWN "/16384"));
	CHECK(outside_parts_keep(&last, "dn", 2, &why));
	CHECK(!exists("wal.before-19700101-000002"));
	scratch_drop(&scratch);
}

static void
a_part_that_cannot_be_renamed_is_named(void)
{
	make_database();
	CHECK_EQ(mkdir(at("wal" KEPT), 0700), 0);
	CHECK_EQ(mkdir(at("wal" KEPT "/taken"), 0700), 0);
	CHECK(!outside_parts_keep(&last, "dn", 1, &why));
	CHECK_HAS(why.text, "/wal has files of the former data");
	CHECK(exists("wal" SEGMENT));
	scratch_drop(&scratch);
}

static void
only_an_administrators_links_to_directories_leave_for_a_build(void)
{
	struct scratch tree = scratch_make();
	struct instance instance = scratch_instance(&tree);
	char path[PATH_MAX + 16], target[8] = "";
	struct why reason;

	scratch_file(&tree, "own.crt", "");
	snprintf(path, sizeof(path), "%s/server.crt", instance.datadir);
	CHECK_EQ(symlink("own.crt", path), 0);
	snprintf(path, sizeof(path), "%s/pg_xlog", instance.datadir);
	CHECK_EQ(symlink("..", path), 0);
	snprintf(path, sizeof(path), "%s/archive", instance.datadir);
	CHECK_EQ(symlink("..", path), 0);
	CHECK(outside_links_park(&instance, &reason));
	CHECK(outside_links_park(&instance, &reason));
	CHECK(!scratch_has(&tree, "archive"));
	CHECK(
	    scratch_has(&tree, "pg_xlog") && scratch_has(&tree, "server.crt"));
	CHECK_EQ(mkdir(path, 0700), 0);
	CHECK(!outside_links_return(&instance, &reason));
	CHECK_HAS(reason.text, "the link archive cannot be moved");
	CHECK(
	    IS_EQ(rmdir(path), 0) && outside_links_return(&instance, &reason));
	CHECK_GT(readlink(path, target, sizeof(target) - 1), 0);
	CHECK_STR(target, "..");
	scratch_drop(&tree);
}

CHECK_CASES(the_parts_outside_are_stored, only_own_parts_with_data_are_renamed,
    a_part_that_cannot_be_renamed_is_named,
    only_an_administrators_links_to_directories_leave_for_a_build)
