/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/kept_copy.h"

#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static struct why why;

static void
make_link(const struct scratch *scratch, const char *name, const char *target)
{
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/%s", scratch->datadir, name);
	(void)unlink(path);
	CHECK_EQ(symlink(target, path), 0);
}

static void
the_name_has_the_time_and_is_beside_the_directory(void)
{
	char path[KEPT_DIRECTORY_MAX];

	kept_directory_name("/data/db", 86399, path);
	CHECK_STR(path, "/data/db.before-19700101-235959");
	CHECK(kept_directory_is_copy(path) &&
	      !kept_directory_is_copy("/data/db.before-upgrade"));
	CHECK_EQ(kept_directory_origin_length(path), strlen("/data/db"));
	CHECK(kept_directory_is_beside("/data/db", path));
	CHECK(!kept_directory_is_beside("/data/db", "/data/db/new"));
	CHECK(!kept_directory_is_beside("/data/db", "/disk/db"));
}

static void
a_database_with_parts_elsewhere_cannot_be_kept(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = scratch_instance(&scratch);
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/pg_tblspc", scratch.datadir);
	scratch_directory(&scratch, path, 0700);
	CHECK_EQ(chmod(scratch.root, 0555), 0);
	CHECK(!kept_directory_can_move(&instance, &why));
	CHECK_HAS(why.text, "may not change");
	CHECK_EQ(chmod(scratch.root, 0777), 0);
	CHECK(kept_directory_can_move(&instance, &why));
	make_link(&scratch, "pg_tblspc/16384", path);
	CHECK(kept_directory_can_move(&instance, &why));
	make_link(&scratch, "pg_tblspc/16384", scratch.gausshome);
	CHECK(!kept_directory_can_move(&instance, &why));
	CHECK_HAS(why.text, "a tablespace");
	make_link(&scratch, "pg_tblspc/16384", "/not/mounted");
	CHECK(!kept_directory_can_move(&instance, &why));
	make_link(&scratch, "pg_xlog", scratch.gausshome);
	CHECK(!kept_directory_can_move(&instance, &why));
	CHECK_HAS(why.text, "its WAL");
	scratch_drop(&scratch);
}

static void
a_directory_is_not_renamed_over_another(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = scratch_instance(&scratch);
	char path[KEPT_DIRECTORY_MAX];

	CHECK_EQ(chown(scratch.root, scratch.uid, scratch.gid), 0);
	CHECK(!kept_directory_move(&instance, scratch.gausshome, &why));
	CHECK(scratch_has(&scratch, "PG_VERSION"));
	kept_directory_name(instance.datadir, 1, path);
	CHECK(kept_directory_move(&instance, path, &why));
	CHECK(!scratch_has(&scratch, "PG_VERSION") &&
	      IS_EQ(access(path, F_OK), 0));
	/* A restore that is repeated now must not be refused. */
	CHECK(kept_directory_can_move(&instance, &why));
	scratch_drop(&scratch);
}

CHECK_CASES(the_name_has_the_time_and_is_beside_the_directory,
    a_database_with_parts_elsewhere_cannot_be_kept,
    a_directory_is_not_renamed_over_another)
