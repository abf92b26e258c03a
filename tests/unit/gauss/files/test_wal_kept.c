/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/wal_files.h"

#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static void
the_files_are_counted(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = scratch_instance(&scratch);
	struct wal_usage kept = { 0 };
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/pg_xlog", scratch.datadir);
	scratch_directory(&scratch, path, 0700);
	scratch_file(&scratch, "pg_xlog/000000010000000000000002", "");
	scratch_file(&scratch, "pg_xlog/000000010000000A000000FF", "");
	scratch_file(&scratch, "pg_xlog/000000010000000000000002.backup", "");
	scratch_file(&scratch, "pg_xlog/00000002.history", "");
	wal_usage_observe(&instance, &kept);
	CHECK(IS_EQ(kept.mb, 32) && IS_GT(kept.free_mb, 0));
	scratch_drop(&scratch);
}

CHECK_CASES(the_files_are_counted)
