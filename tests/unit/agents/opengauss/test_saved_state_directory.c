/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/unit/check.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "agents/opengauss/saved_state.h"
#include "lib/run_file.h"

#define FILE_PATH RUN_DIR "/test-run-dir.probe"

static void
only_root_can_lock_the_files(void)
{
	struct stat stat;
	int fd;

	/* As an earlier release made it. */
	fd = run_file_lock("test-run-dir", "probe", moment_now());
	CHECK(IS_GE(fd, 0) && IS_EQ(fchmod(fd, 0644), 0));
	close(fd);
	fd = run_file_lock("test-run-dir", "probe", moment_now());
	CHECK(IS_GE(fd, 0) && IS_EQ(fstat(fd, &stat), 0));
	CHECK_EQ(stat.st_mode & 0777, 0600);
	close(fd);
	CHECK_EQ(unlink(FILE_PATH), 0);
}

CHECK_CASES_WITH(check_need_root, NULL, only_root_can_lock_the_files)
