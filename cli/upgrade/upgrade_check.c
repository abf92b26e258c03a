/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/upgrade/upgrade_check.h"

#include <stdlib.h>
#include <string.h>

#include "cli/check/findings.h"
#include "cli/cluster/cib.h"
#include "cli/upgrade/decide_upgrade.h"
#include "cli/upgrade/upgrade_node.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/sessions/session.h"
#include "gauss/upgrade.h"
#include "lib/translate.h"

#define ANSWER_MS  5000
#define BKI_MAX    (4 * 1024 * 1024)
#define OBJECT_MAX 64
/* The sscanf() format for a name and the character after it. */
#define NAME "%63[A-Za-z0-9_]%c"

void
upgrade_check_list_objects(char *bki, FILE *out)
{
	char name[OBJECT_MAX], end;
	bool has_named_rows = false;
	const char *line;

	while ((line = strsep(&bki, "\n")) != NULL) {
		if (sscanf(line, "create " NAME, name, &end) == 2)
			has_named_rows = strcmp(name, "pg_type") == 0 ||
					 strcmp(name, "pg_collation") == 0 ||
					 strcmp(name, "pg_am") == 0;
		else if (sscanf(line, "declare index " NAME, name, &end) != 2 &&
			 sscanf(line, "declare unique index " NAME, name,
			     &end) != 2 &&
			 (!has_named_rows ||
			     sscanf(line, "insert OID = %*[0-9] ( " NAME, name,
				 &end) != 2))
			continue;
		if (end == ' ')
			fprintf(out, "%s ", name);
	}
}

/*
 * Returns a query for the objects of postgres.bki that the catalog lacks, or
 * NULL. The caller frees it.
 */
static char *
make_query(const struct instance *instance)
{
	char path[PATH_MAX], *sql = NULL, *bki = malloc(BKI_MAX);
	FILE *out = NULL;
	size_t size;

	if (bki != NULL && owner_file_read(instance,
			       upgrade_store_path(instance,
				   "share/postgresql/postgres.bki", path),
			       bki, BKI_MAX) > 0)
		out = open_memstream(&sql, &size);
	if (out != NULL) {
		fputs("select unnest(string_to_array('", out);
		upgrade_check_list_objects(bki, out);
		fputs(
		    "pg_class', ' ')) except select relname::text from pg_class"
		    " except select typname::text from pg_type"
		    " except select collname::text from pg_collation"
		    " except select amname::text from pg_am order by 1 limit 3",
		    out);
		(void)fclose(out);
	}
	free(bki);
	return sql;
}

static bool
add_missing(void *context, const char *const columns[])
{
	struct why *missing = context;
	const struct why before = *missing;

	if (columns[0] != NULL)
		why_set(missing, "%s%s%.63s", before.text,
		    before.text[0] == '\0' ? "" : ", ", columns[0]);
	return columns[0] != NULL;
}

static void
find_missing(const struct instance *instance, struct why *missing)
{
	struct moment deadline = moment_after(moment_now(), ANSWER_MS);
	struct session *session = NULL;
	enum session_failure failure;
	struct why why;
	char *sql = make_query(instance);

	if (sql != NULL)
		session = session_open(instance, deadline, &failure, &why);
	if (session != NULL)
		(void)session_ask(
		    session, deadline, sql, 1, add_missing, missing, &why);
	session_close(session);
	free(sql);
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
	    "gaussha restart %s --all   # %ssee upgrade-opengauss.md", database,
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
		    "gaussha upgrade %s --from NUMBER   # line 2 of the former version.cfg; see upgrade-opengauss.md",
		    resource->name);
}

void
upgrade_check(const struct cib *cib, struct findings *findings)
{
	for (unsigned i = 0; i < cib->ndatabases; i++)
		check_database(&cib->databases[i], findings);
}
