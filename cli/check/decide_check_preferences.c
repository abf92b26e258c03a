/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/decide_check.h"

#include <string.h>

#include "cli/common/items.h"

/* Returns true if wanted is in the list.  The comparison is case-sensitive, as
 * in the resource agent (zones_names()). */
static bool
knows(const char *nodes, const char *wanted)
{
	char node[NODE_CONF_NAME_MAX];

	while (items_take(&nodes, node))
		if (strcmp(node, wanted) == 0)
			return true;
	return false;
}

static void
check_names(const char *database, const char *parameter, const char *names,
    const struct check_keeper *keeper, struct findings *findings)
{
	char name[NODE_CONF_NAME_MAX];

	while (items_take(&names, name))
		if (!knows(keeper->nodes, name))
			findings_type(
			    findings_add(findings, SEVERITY_WARNING, database,
				"%s names %s, which the keepers do not know; the nodes are%s",
				parameter, name, keeper->nodes),
			    "pcs resource update %s %s=NODE", database,
			    parameter);
}

void
decide_check_preferences(
    const struct check_facts *facts, struct findings *findings)
{
	for (unsigned i = 0; i < facts->cluster.cib.ndatabases; i++) {
		const struct cib_database *of =
		    &facts->cluster.cib.databases[i];

		check_names(of->name, "never_sync", of->never_sync,
		    &facts->keeper, findings);
		check_names(of->name, "never_promoted", of->never_promoted,
		    &facts->keeper, findings);
		check_names(of->name, "promoted_last", of->promoted_last,
		    &facts->keeper, findings);
	}
}
