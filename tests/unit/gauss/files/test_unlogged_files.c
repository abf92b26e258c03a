/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/unlogged_files.h"

#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

#define SPACE "pg_tblspc/20000/PG_9.2_201611171_"
#define ALL   "1259 16384 16384.1 163840 16384_fsm 16384_init 9000 9000_init\n"
#define RESET "1259 163840 16384_init 9000_init\n"

static const struct lsn end = { 0x3000128 };
static struct scratch scratch;
static struct instance instance;
static struct why why;

/* Runs a command in the data directory, and returns its output as one line. */
static const char *
shell(const char *command)
{
	static char text[1024];
	FILE *out;

	snprintf(text, sizeof(text),
	    "cd %s && echo $(export LC_ALL=C; %s) && chown -R %u .",
	    scratch.datadir, command, (unsigned)scratch.uid);
	out = popen(text, "r");
	text[fread(text, 1, sizeof(text) - 1, out)] = '\0';
	CHECK_EQ(pclose(out), 0);
	return text;
}

/* Saves the files, and deletes them as a standby's start does. */
static void
begin(void)
{
	scratch = scratch_make();
	instance = scratch_instance(&scratch);
	scratch_file(&scratch, "postgresql.conf", "pgxc_node_name = 'dn'\n");
	shell("mkdir -p base/1 " SPACE "dn/1 " SPACE "copy/1; cd base/1; "
	      "touch 1259 163840 9000 9000_init");
	CHECK(!unlogged_files_exist(&instance));
	shell("for in in base/1 " SPACE "*/1; do "
	      "echo rows >$in/16384; touch $in/16384_init; done; "
	      "touch base/1/16384.1 base/1/16384_fsm");
	CHECK(unlogged_files_exist(&instance));
	CHECK(unlogged_files_save(&instance, end, &why));
	CHECK_EQ(unlogged_files_saved_at(&instance).bytes, end.bytes);
	shell("rm " SPACE
	      "dn/1/16384; cd base/1; rm 16384 16384.1 16384_fsm 9000");
}

static void
a_promotion_gets_every_file_and_sees_no_init_fork(void)
{
	bool exist = false;

	begin();
	CHECK(unlogged_files_prepare(&instance, &exist, &why) && exist);
	CHECK(unlogged_files_lend(&instance, &why));
	CHECK(unlogged_files_lend(&instance, &why));
	CHECK_STR(shell("find . -name '[0-9]*_init'"),
	    "./" SPACE "copy/1/16384_init\n");
	CHECK(unlogged_files_discard(&instance, false, &why));
	CHECK_STR(shell("ls base/1"), ALL);
	CHECK_STR(shell("cat base/1/16384 " SPACE "dn/1/16384"), "rows rows\n");
	CHECK_STR(shell("find . -name 'gaussha*'"), "\n");
	scratch_drop(&scratch);
}

static void
a_standby_that_has_moved_on_keeps_nothing(void)
{
	for (int was_lent = 0; was_lent <= 1; was_lent++) {
		begin();
		CHECK(!was_lent || unlogged_files_lend(&instance, &why));
		CHECK(unlogged_files_discard(&instance, true, &why));
		CHECK_STR(shell("ls base/1"), RESET);
		CHECK_EQ(unlogged_files_saved_at(&instance).bytes, 0);
		scratch_drop(&scratch);
	}
}

static void
a_start_repairs_an_interrupted_step(void)
{
	bool exist = false;

	begin();
	CHECK(unlogged_files_lend(&instance, &why));
	shell("rm gaussha.unlogged");
	CHECK(unlogged_files_prepare(&instance, &exist, &why) && exist);
	CHECK_STR(shell("ls base/1"), ALL);
	scratch_drop(&scratch);
}

static bool
are_empty(int64_t within_ms)
{
	return unlogged_files_are_empty(
	    &instance, moment_after(moment_now(), within_ms));
}

static void
only_a_complete_search_proves_the_tables_empty(void)
{
	begin();
	CHECK(!are_empty(60000)); /* the tables' files are missing */
	shell("touch base/1/16384 " SPACE
	      "dn/1/16384; cd base/1; echo own >9000; "
	      "echo index >16390; cp 16390 16390_init; echo logged >163840");
	CHECK(are_empty(60000));
	CHECK(!are_empty(0));
	shell("echo rows >" SPACE "dn/1/16384");
	CHECK(!are_empty(60000));
	scratch_drop(&scratch);
}

CHECK_CASES(only_a_complete_search_proves_the_tables_empty,
    a_promotion_gets_every_file_and_sees_no_init_fork,
    a_standby_that_has_moved_on_keeps_nothing,
    a_start_repairs_an_interrupted_step)
