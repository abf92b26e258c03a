/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/upgrade/upgrade_scripts.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>

#include "gauss/files/owner_file.h"
#include "gauss/files/upgrade_store.h"

#define SCRIPT_MAX (1024 * 1024)
#define PASSES_MAX 6

/* Those with POST are meant for the new programs, the others for the old. */
enum script_kind { NO_SCRIPT, UPGRADE, UPGRADE_POST, ROLLBACK, ROLLBACK_POST };

struct script {
	const struct instance *instance;
	unsigned from; /* the old release */
	bool is_main;
	enum script_kind kind;
	unsigned number;
};

static bool
is_rollback(enum script_kind kind)
{
	return kind == ROLLBACK || kind == ROLLBACK_POST;
}

/* Returns the path; ret_name is the part below GAUSSHOME. */
static const char *
locate_script(struct script script, char ret_name[NAME_MAX])
{
	static char path[PATH_MAX];
	bool is_post =
	    script.kind == UPGRADE_POST || script.kind == ROLLBACK_POST;
	const char *verb = is_rollback(script.kind) ? "rollback" : "upgrade";
	const char *scope = script.is_main ? "maindb" : "otherdb";

	snprintf(ret_name, NAME_MAX,
	    UPGRADE_STORE
	    "/upgrade_sql/%s_catalog_%s/%s%s_catalog_%s_%u_%03u.sql",
	    verb, scope, verb, is_post ? "-post" : "", scope,
	    script.number / 1000, script.number % 1000);
	return upgrade_store_path(script.instance, ret_name, path);
}

static bool
contains(struct script script, const char *part)
{
	static char text[SCRIPT_MAX];
	char name[NAME_MAX];

	return owner_file_read(script.instance, locate_script(script, name),
		   text, sizeof(text)) > 0 &&
	       strcasestr(text, part) != NULL;
}

/* Patch releases of 5.0 got some changes of 6.0 under numbers of their own. The
 * rollback of 6.0 would remove these collations and casts from them. */
static bool
is_new_since_old_release(struct script script)
{
	static const struct {
		unsigned number, backport;
	} twins[] = { { 92900, 92851 }, { 92903, 92856 }, { 92905, 92852 },
		{ 92938, 92862 } };

	for (size_t i = 0; i < sizeof(twins) / sizeof(twins[0]); i++)
		if (script.number == twins[i].number)
			return script.from < twins[i].backport;
	return true;
}

/* The columns of pg_attribute are built into the programs, and 6.0 has one
 * more. The old programs cannot use a view of it that the new ones have
 * created, such as information_schema.columns, so they repeat its script. */
static bool
creates_view_of_attributes(struct script script)
{
	return contains(script, "CREATE VIEW") &&
	       contains(script, "pg_attribute");
}

/* The new programs need their tables to run any other script. */
static bool
adds_table(struct script script)
{
	script.kind = UPGRADE;
	return contains(script, "CREATE TABLE");
}

static bool
adds_no_table(struct script script)
{
	return !adds_table(script);
}

/* A phase that upgrades first rolls back, so that it can be repeated. */
static const struct pass {
	enum script_kind kind;
	bool (*selects)(struct script script); /* NULL: all */
} passes[UPGRADE_INVALID + 1][PASSES_MAX + 1] = {
	[UPGRADE_PREPARING] = { { ROLLBACK, NULL }, { UPGRADE, NULL } },
	[UPGRADE_COMPLETING] = { { ROLLBACK_POST, NULL },
	    { UPGRADE_POST, NULL } },
	[UPGRADE_APPLIED] = { { ROLLBACK_POST, is_new_since_old_release } },
	[UPGRADE_UNDOING] = { { ROLLBACK_POST, is_new_since_old_release } },
	[UPGRADE_REVERTING] = { { ROLLBACK_POST, creates_view_of_attributes },
	    { ROLLBACK, NULL } },
	[UPGRADE_REPAIRING] = { { ROLLBACK, adds_table },
	    { UPGRADE, adds_table }, { ROLLBACK, adds_no_table },
	    { UPGRADE, adds_no_table }, { ROLLBACK_POST, NULL },
	    { UPGRADE_POST, NULL } },
};

/* A script that cannot be examined is included, so that gsql reports it. Some
 * scripts reset search_path, and the next must not find objects of users. */
static void
include_script(struct script script, const struct pass *pass, FILE *out)
{
	char name[NAME_MAX];
	struct stat st;

	if (owner_file_stat(
		script.instance, locate_script(script, name), &st) != -ENOENT &&
	    (pass->selects == NULL || pass->selects(script)))
		fprintf(out, "\\i %s\nSET search_path = pg_catalog;\n", name);
}

/* A script belongs to the upgrade if its number is above the old release's, up
 * to the new one's. */
void
upgrade_scripts_include(const struct instance *instance,
    struct upgrade_state state, bool is_main, FILE *out)
{
	for (const struct pass *pass = passes[state.phase];
	     pass->kind != NO_SCRIPT; pass++)
		for (unsigned i = 0; i < state.to - state.from; i++) {
			struct script script = { instance, state.from, is_main,
				pass->kind,
				is_rollback(pass->kind) ? state.to - i
							: state.from + 1 + i };

			include_script(script, pass, out);
		}
}
