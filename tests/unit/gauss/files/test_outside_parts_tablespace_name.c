/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/outside_parts.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

#define NORTH "pg_tblspc/16384/PG_9.2_201611171_dn_6001_6002"
#define SOUTH "pg_tblspc/16384/PG_9.2_201611171_dn_6003"

static struct scratch scratch;

static void
make(const char *name)
{
	char path[2 * PATH_MAX];

	snprintf(path, sizeof(path), "%s/%s", scratch.datadir, name);
	CHECK_EQ(mkdir(path, 0700), 0);
}

static bool
finds(const char *name, bool has_tablespaces, const char *other)
{
	struct tablespace_name found =
	    outside_parts_find_node_name(scratch.datadir, name);

	return IS_EQ(found.has_tablespaces, has_tablespaces) &&
	       IS_STR(found.other, other);
}

static void
files_are_misplaced_if_only_another_name_has_them(void)
{
	scratch = scratch_make();
	CHECK(finds("dn_6003", false, ""));
	make("pg_tblspc");
	CHECK(finds("dn_6003", false, ""));
	make("pg_tblspc/16384");
	make(NORTH);
	CHECK(finds("dn_6003", true, ""));
	make(NORTH "/15737");
	CHECK(finds("dn_6001_6002", true, ""));
	CHECK(finds("6002", true, "dn_6001_6002"));
	make(SOUTH);
	make(SOUTH "/pgsql_tmp");
	CHECK(finds("dn_6003", true, "dn_6001_6002"));
	/* Two servers of one host may share a location. */
	make(SOUTH "/15737");
	CHECK(finds("dn_6003", true, ""));
	scratch_drop(&scratch);
}

static void
a_name_is_one_printable_word(void)
{
	CHECK(outside_parts_is_node_name("dn_6001"));
	CHECK(!outside_parts_is_node_name(""));
	CHECK(!outside_parts_is_node_name("a'b"));
	CHECK(!outside_parts_is_node_name("a/b"));
	CHECK(!outside_parts_is_node_name("a\nb"));
}

CHECK_CASES(files_are_misplaced_if_only_another_name_has_them,
    a_name_is_one_printable_word)
