/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/faults.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tests/unit/check.h"

#define MB (1024 * 1024)

static char datadir[] = "/tmp/test_temporary_files.XXXXXX";

static void
fill(const char *name, unsigned mb)
{
	static char page[MB];
	int fd = open(name, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);

	memset(page, 1, sizeof(page));
	CHECK_GE(fd, 0);
	for (unsigned i = 0; i < mb; i++)
		CHECK_EQ(write(fd, page, sizeof(page)), MB);
	CHECK_EQ(fsync(fd), 0);
	close(fd);
}

static void
only_files_of_queries_on_the_same_device_count(void)
{
	static const char *const directories[] = { "base", "base/pgsql_tmp",
		"base/1", "pg_tblspc", "pg_tblspc/7", "pg_tblspc/7/PG_n1",
		"pg_tblspc/7/PG_n1/pgsql_tmp" };
	struct stat st;

	CHECK(mkdtemp(datadir) != NULL && IS_EQ(chdir(datadir), 0));
	CHECK_EQ(stat(datadir, &st), 0);
	CHECK_EQ(faults_temporary_mb(datadir, st.st_dev), 0);
	for (unsigned i = 0; i < 7; i++)
		CHECK_EQ(mkdir(directories[i], 0700), 0);
	fill("base/1/table", 4);
	fill("base/pgsql_tmp/pgsql_tmp1.0", 2);
	fill("pg_tblspc/7/PG_n1/pgsql_tmp/pgsql_tmp1.1", 3);
	CHECK_EQ(faults_temporary_mb(datadir, st.st_dev), 5);
	CHECK_EQ(faults_temporary_mb(datadir, st.st_dev + 1), 0);
	(void)unlink("base/1/table");
	(void)unlink("base/pgsql_tmp/pgsql_tmp1.0");
	(void)unlink("pg_tblspc/7/PG_n1/pgsql_tmp/pgsql_tmp1.1");
	for (unsigned i = 7; i-- > 0;)
		(void)rmdir(directories[i]);
	CHECK_EQ(rmdir(datadir), 0);
}

CHECK_CASES(only_files_of_queries_on_the_same_device_count)
