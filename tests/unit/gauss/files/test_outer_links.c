/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/outside_parts.h"

#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static void
only_an_administrators_links_to_directories_leave_for_a_build(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = scratch_instance(&scratch);
	char path[PATH_MAX + 16], target[8] = "";
	struct why why;

	scratch_file(&scratch, "own.crt", "");
	snprintf(path, sizeof(path), "%s/server.crt", instance.datadir);
	CHECK_EQ(symlink("own.crt", path), 0);
	snprintf(path, sizeof(path), "%s/pg_xlog", instance.datadir);
	CHECK_EQ(symlink("..", path), 0);
	snprintf(path, sizeof(path), "%s/archive", instance.datadir);
	CHECK_EQ(symlink("..", path), 0);
	CHECK(outside_links_park(&instance, &why));
	CHECK(outside_links_park(&instance, &why));
	CHECK(!scratch_has(&scratch, "archive"));
	CHECK(scratch_has(&scratch, "pg_xlog") &&
	      scratch_has(&scratch, "server.crt"));
	CHECK_EQ(mkdir(path, 0700), 0);
	CHECK(!outside_links_return(&instance, &why));
	CHECK_HAS(why.text, "the link archive cannot be moved");
	CHECK(IS_EQ(rmdir(path), 0) && outside_links_return(&instance, &why));
	CHECK_GT(readlink(path, target, sizeof(target) - 1), 0);
	CHECK_STR(target, "..");
	scratch_drop(&scratch);
}

CHECK_CASES(only_an_administrators_links_to_directories_leave_for_a_build)
