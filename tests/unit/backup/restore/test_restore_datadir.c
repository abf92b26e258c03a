/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/restore_datadir.h"

#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

#define INNER "data/data.gaussha-restore"
#define COPY  "data.before-20260131-120000"

static struct scratch scratch;
static struct instance present;
static struct why why;

/* Runs the script above the data directory, and gives its files to the owner.
 */
static bool
holds(const char *script)
{
	char command[2048];

	snprintf(command, sizeof(command),
	    "set -e; cd %s; %s; chown -hR %u:%u .", scratch.root, script,
	    (unsigned)scratch.uid, (unsigned)scratch.gid);
	return system(command) == 0;
}

/* The WAL and a tablespace are elsewhere, and a link leads to an archive. */
static void
set_up(void)
{
	scratch = scratch_make();
	present = scratch_instance(&scratch);
	CHECK(holds(
	    "mkdir -p data/base data/pg_tblspc data/pg_log wal archive"
	    " space/PG_9.2_1_n1 space/PG_9.2_1_other;"
	    "touch data/base/old data/pg_log/log data/server.key wal/old archive/a;"
	    "echo \"pgxc_node_name = 'n1'\" >data/postgresql.conf;"
	    "ln -s $PWD/wal data/pg_xlog; ln -s $PWD/archive data/archive;"
	    "ln -s $PWD/space data/pg_tblspc/9"));
}

static void
tear_down(void)
{
	scratch_drop(&scratch);
}

static void
only_the_tables_are_deleted_before_the_recovery(void)
{
	CHECK(!restore_datadir_is_given_up(&present));
	CHECK(holds("touch data/gaussha.restored"));
	CHECK(restore_datadir_give_up(&present, NULL, &why));
	CHECK(holds("test ! -e data/gaussha.restored"));
	CHECK(restore_datadir_is_given_up(&present) &&
	      instance_is_half_built(&present));
	CHECK(holds("test ! -e data/base -a ! -e space/PG_9.2_1_n1;"
		    "test -e wal/old -a -e data/server.key -a -e archive/a;"
		    "test -e space/PG_9.2_1_other"));
}

static void
a_copy_has_the_wal_and_the_tablespaces(void)
{
	char copy[PATH_MAX];

	snprintf(copy, sizeof(copy), "%s/" COPY, scratch.root);
	CHECK(restore_datadir_give_up(&present, copy, &why));
	CHECK(restore_datadir_give_up(&present, NULL, &why) &&
	      restore_datadir_empty(&present, &why));
	CHECK(holds("test -e " COPY "/base/old -a -e " COPY "/pg_xlog/old;"
		    "test -e space/PG_9.2_1_gaussha_" COPY ";"
		    "test ! -e " COPY "/build_completed.start"));
}

static void
the_restored_files_take_the_places_of_the_former_ones(void)
{
	CHECK(restore_datadir_give_up(&present, NULL, &why));
	CHECK(holds("mkdir " INNER "; cd " INNER "; mkdir base pg_xlog pg_log;"
		    "touch base/new pg_xlog/new PG_VERSION; cd ../.."));
	CHECK(restore_datadir_empty(&present, &why));
	for (unsigned i = 0; i < 2; i++)
		CHECK(restore_datadir_fill(&present, &why));
	CHECK(!instance_is_half_built(&present));
	CHECK(holds("test -e data/base/new -a -L data/pg_xlog -a -e wal/new;"
		    "test ! -e wal/old -a ! -e " INNER ";"
		    "test -e data/pg_log/log -a -e data/archive/a"));
}

CHECK_CASES_WITH(set_up, tear_down,
    only_the_tables_are_deleted_before_the_recovery,
    a_copy_has_the_wal_and_the_tablespaces,
    the_restored_files_take_the_places_of_the_former_ones)
