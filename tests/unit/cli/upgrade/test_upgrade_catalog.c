/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/upgrade/upgrade_catalog.h"

#include "gauss/upgrade.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

#define SQL UPGRADE_STORE "/upgrade_sql"

static struct scratch scratch;

/* Adds a script and its rollback. */
static void
add_scripts(const char *stage, unsigned number, const char *text)
{
	static const char *const verbs[] = { "upgrade", "rollback" };
	char path[PATH_MAX];

	for (unsigned i = 0; i < 2; i++) {
		snprintf(path, sizeof(path),
		    SQL "/%s_catalog_maindb/%s%s_catalog_maindb_92_%u.sql",
		    verbs[i], verbs[i], stage, number);
		scratch_write(&scratch, path, text);
	}
}

static void
set_up(void)
{
	scratch = scratch_make();
	CHECK_EQ(chdir(scratch.gausshome), 0);
	scratch_directory(&scratch, UPGRADE_STORE, 0755);
	scratch_directory(&scratch, SQL, 0755);
	scratch_directory(&scratch, SQL "/upgrade_catalog_maindb", 0755);
	scratch_directory(&scratch, SQL "/rollback_catalog_maindb", 0755);
	add_scripts("", 862, "select 1");
	add_scripts("", 935, "select 1");
	add_scripts("", 941, "create table t ()");
	add_scripts("-post", 903, "select 1");
	add_scripts("-post", 974, "create view v as table pg_attribute");
	add_scripts("-post", 975, "select 1");
}

static void
tear_down(void)
{
	scratch_drop(&scratch);
}

/* Returns "r941 u941 " for the rollback and the upgrade of that number. */
static const char *
order_of(const char *state)
{
	static char order[256];
	struct instance instance = scratch_instance(&scratch);
	g_autoptr(GString) out = g_string_new("");
	char *end = order;

	strcpy(instance.gausshome, scratch.gausshome);
	upgrade_scripts_include(
	    &instance, upgrade_state_parse(state), true, out);
	*end = '\0';
	for (const char *at = out->str; (at = strstr(at, SQL "/")) != NULL;
	     at++)
		end += sprintf(end, "%c%.3s ", at[strlen(SQL "/")],
		    at + strcspn(at, ".") - 3);
	return order;
}

static void
an_upgrade_first_rolls_back_its_range(void)
{
	CHECK_STR(order_of("92862:92974:preparing"), "r941 r935 u935 u941 ");
	CHECK_STR(order_of("92862:92974:completing"), "r974 r903 u903 u974 ");
}

static void
an_undo_keeps_backports_and_renews_views_of_attributes(void)
{
	CHECK_STR(order_of("92848:92974:undoing"), "r974 r903 ");
	CHECK_STR(order_of("92862:92974:undoing"), "r974 ");
	CHECK_STR(order_of("92862:92974:reverting"), "r974 r941 r935 ");
}

static void
a_repair_adds_tables_first(void)
{
	CHECK_STR(order_of("92862:92974:repairing"),
	    "r941 u941 r935 u935 r974 r903 u903 u974 ");
}

CHECK_CASES_WITH(set_up, tear_down, an_upgrade_first_rolls_back_its_range,
    an_undo_keeps_backports_and_renews_views_of_attributes,
    a_repair_adds_tables_first)
