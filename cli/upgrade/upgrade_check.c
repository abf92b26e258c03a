/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/upgrade/upgrade_check.h"

#include <string.h>

#include "cli/cluster/cib.h"
#include "cli/items.h"
#include "cli/upgrade/decide_upgrade.h"
#include "cli/upgrade/upgrade_node.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/sessions/session.h"
#include "gauss/upgrade.h"
#include "lib/text.h"
#include "lib/translate.h"

#define ANSWER_MS  5000
#define BKI_MAX    (4 * 1024 * 1024)
#define OBJECT_MAX 64
/* The sscanf() format for a name and the character after it. */
#define NAME "%63[A-Za-z0-9_]%c"

void
upgrade_check_list_objects(char *bki, GString *out)
{
	char name[OBJECT_MAX], end;
	bool has_named_rows = false;
	const char *line;

	while ((line = strsep(&bki, "\n")) != NULL) {
		if (sscanf(line, "create " NAME, name, &end) == 2)
			has_named_rows =
			    text_has_word("pg_type pg_collation pg_am", name);
		else if (sscanf(line, "declare index " NAME, name, &end) != 2 &&
			 sscanf(line, "declare unique index " NAME, name,
			     &end) != 2 &&
			 (!has_named_rows ||
			     sscanf(line, "insert OID = %*[0-9] ( " NAME, name,
				 &end) != 2))
			continue;
		if (end == ' ')
			g_string_append_printf(out, "%s ", name);
	}
}

static bool
add_missing(void *context, const char *const columns[])
{
	if (columns[0] != NULL)
		items_join(context, WHY_MAX - 1, columns[0]);
	return columns[0] != NULL;
}

/* Names some objects of postgres.bki that the catalog lacks. */
static void
find_missing(const struct instance *instance, struct why *missing)
{
	struct moment deadline = moment_after(moment_now(), ANSWER_MS);
	g_autoptr(GString) sql =
	    g_string_new("select unnest(string_to_array('");
	g_autofree char *bki = g_malloc(BKI_MAX);
	SCOPED_SESSION *session = NULL;
	struct why why;

	if (owner_file_read(instance,
		UPGRADE_PATH(instance, "share/postgresql/postgres.bki"), bki,
		BKI_MAX) <= 0)
		return;
	upgrade_check_list_objects(bki, sql);
	g_string_append(sql,
	    "pg_class', ' ')) except select relname::text from pg_class"
	    " except select typname::text from pg_type"
	    " except select collname::text from pg_collation"
	    " except select amname::text from pg_am order by 1 limit 3");
	session = session_open(instance, deadline, NULL, &why);
	if (session != NULL)
		(void)session_ask(session, deadline, sql->str, 1, add_missing,
		    missing->text, &why);
}

/*
 * While a server writes the data formats of a release below this number (its
 * "working version"), it treats every B-tree as one of the old format.
 */
#define NEW_BTREES 92902

void
decide_upgrade_formats(const struct upgrade_report *report,
    const char *database, struct findings *findings)
{
	bool harms_indexes =
	    report->working < NEW_BTREES && report->installed >= NEW_BTREES;

	if (report->working == 0 || report->working >= report->installed)
		return;
	if (strcmp(report->mode, "0") != 0) {
		findings_raise(findings, FINDING_FOREIGN_UPGRADE, database,
		    "upgrade_mode is %s, and the server works with the old number %u: finish the upgrade that another tool has begun, because the cluster would start the server with %u",
		    report->mode, report->working, report->installed);
		return;
	}
	findings_set_remedy(
	    findings_raise(findings, FINDING_OLD_WORKING_VERSION, database,
		"the server works with the old number %u, but its programs have %u: it refuses new features%s",
		report->working, report->installed,
		harms_indexes
		    ? _(", and can damage the indexes that were built since the upgrade")
		    : ""),
	    "gaussha restart %s --all   # %ssee upgrade.md", database,
	    harms_indexes
		? _("then REINDEX those indexes, if this server has been the primary; ")
		: "");
}

static void
check_database(const struct cib_database *resource, struct findings *findings)
{
	static struct instance instance;
	struct upgrade_report report;
	struct why what = { "" }, why;

	if (resource->upgrade.phase != UPGRADE_NONE) {
		upgrade_state_describe(resource->upgrade, &what);
		findings_set_remedy(
		    findings_raise(findings,
			resource->upgrade.phase == UPGRADE_INVALID
			    ? FINDING_UPGRADE_INVALID
			    : FINDING_UPGRADE_UNFINISHED,
			resource->name, "%s", what.text),
		    "%s %s", upgrade_state_command(resource->upgrade),
		    resource->name);
		return;
	}
	/* Other checks report a database that does not answer. */
	if (!cib_open_instance(resource, &instance, &why))
		return;
	upgrade_node_observe(&instance, &report);
	decide_upgrade_formats(&report, resource->name, findings);
	if (report.working != 0)
		find_missing(&instance, &what);
	if (what.text[0] != '\0')
		findings_set_remedy(
		    findings_raise(findings, FINDING_CATALOG_OLD,
			resource->name,
			"the catalog is older than the programs, and lacks objects such as %s: openGauss was replaced without its upgrade scripts",
			what.text),
		    "gaussha upgrade %s --from NUMBER   # line 2 of the former version.cfg; see upgrade.md",
		    resource->name);
}

void
upgrade_check(const struct cib *cib, struct findings *findings)
{
	for (unsigned i = 0; i < cib->ndatabases; i++)
		check_database(&cib->databases[i], findings);
}
