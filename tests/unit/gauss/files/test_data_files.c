/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/data_files.h"

#include <errno.h>

#include "gauss/programs/owner_process.h"
#include "gauss/sessions/lost_files.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static struct scratch scratch;

static const char *
path_of(const char *name)
{
	static char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/%s", scratch.datadir, name);
	return path;
}

static void
make_directory(const char *name)
{
	scratch_directory(&scratch, path_of(name), 0700);
}

static void
make_file(const char *name, off_t mb, mode_t mode)
{
	scratch_file(&scratch, name, "");
	CHECK_EQ(truncate(path_of(name), mb << 20), 0);
	CHECK_EQ(chmod(path_of(name), mode), 0);
}

static void
examine(const struct instance *instance, const void *argument,
    struct moment deadline, void *ret_files)
{
	(void)argument;
	data_files_walk(instance, ret_files);
	lost_files_find(instance, deadline, ret_files);
}

static struct data_files
examined(void)
{
	struct instance instance = scratch_instance(&scratch);
	struct data_files files;

	/* No server listens there. */
	strcpy(instance.socket_dir, scratch.root);
	CHECK(owner_call(&instance, examine, NULL,
	    moment_after(moment_now(), 20000), &files, sizeof(files)));
	return files;
}

static void
set_up(void)
{
	scratch = scratch_make();
	scratch_file(&scratch, "postgresql.conf", "");
	make_directory("base");
	make_directory("base/1");
	make_directory("pg_log");
	make_file("base/1/2", 3, 0600);
}

static void
tear_down(void)
{
	scratch_drop(&scratch);
}

static void
only_what_a_copy_reads_counts(void)
{
	make_directory("pg_xlog");
	make_file("pg_xlog/0001", 16, 0600);
	make_file("pg_xlog/notes", 1, 0);
	make_file("pg_log/old.log", 5, 0);
	make_file("server.key", 0, 0);
	CHECK_STR(examined().unreadable.name, "");
	CHECK(IS_EQ(examined().mb, 4) && IS_EQ(examined().wal_mb, 16));
	make_file("postgresql.conf.old", 0, 0);
	CHECK_STR(examined().unreadable.name, "postgresql.conf.old");
	CHECK_EQ(examined().unreadable.error, EACCES);
}

static void
a_tablespace_is_reached_through_its_link(void)
{
	make_directory("pg_tblspc");
	make_directory("../space");
	make_directory("../space/PG_9.2_1_n1");
	make_file("../space/PG_9.2_1_n1/7", 10, 0600);
	make_file("../space/lost+found", 1, 0);
	CHECK_EQ(symlink("../../space", path_of("pg_tblspc/9")), 0);
	CHECK(IS_EQ(examined().mb, 14) && examined().has_tablespaces);
	CHECK_STR(examined().unreadable.name, "");
	make_file("../space/PG_9.2_1_n1/8", 0, 0);
	CHECK_STR(examined().unreadable.name, "pg_tblspc/9/PG_9.2_1_n1/8");
}

static void
an_error_in_the_log_counts_while_the_file_is_missing(void)
{
	scratch_file(&scratch, "pg_log/1.log",
	    "ERROR:  could not open file \"base/1/3\": No such file or directory\n"
	    "LOG:  could not remove file \"base/1/4\"\n");
	CHECK_STR(examined().lost.name, "base/1/3");
	CHECK(!examined().is_loss_confirmed);
	make_file("base/1/3", 0, 0600);
	CHECK_STR(examined().lost.name, "");
}

static void
only_the_main_fork_of_a_relation_is_a_hint(void)
{
	struct relation_file file;

	CHECK(lost_files_parse("could not read block 131080 in file "
			       "\"pg_tblspc/9/PG_9.2_1_n1/5/6.1\": x",
	    &file));
	CHECK(IS_EQ(file.database, 5) && IS_EQ(file.filenode, 6) &&
	      IS_EQ(file.segment, 1) && IS_EQ(file.block, 131080));
	CHECK(
	    lost_files_parse("\"global/7\"", &file) && IS_EQ(file.database, 0));
	CHECK(!lost_files_parse("\"base/1/2_fsm\"", &file));
	CHECK(!lost_files_parse("\"base/1/../../2\"", &file));
	CHECK(!lost_files_parse("\"/etc/base/1/2\"", &file));
}

CHECK_CASES_WITH(set_up, tear_down, only_what_a_copy_reads_counts,
    a_tablespace_is_reached_through_its_link,
    an_error_in_the_log_counts_while_the_file_is_missing,
    only_the_main_fork_of_a_relation_is_a_hint)
