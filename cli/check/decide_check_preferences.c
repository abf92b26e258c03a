/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/decide_check.h"

#include <string.h>

#include "cli/items.h"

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

/* Counts the standbys of this cluster that may be synchronous. A node that only
 * votes is not in replconninfo. */
static int
count_standbys(const struct check_facts *facts, unsigned i)
{
	const struct cib_database *of = &facts->cluster.cib.databases[i];
	const struct check_database *database = &facts->databases[i];
	int n = (int)(database->npeers - database->region.npeers);
	const char *nodes = facts->keeper.nodes;
	char node[NODE_CONF_NAME_MAX];

	if (n >= (int)facts->corosync.nnodes)
		n = (int)facts->corosync.nnodes - 1;
	while (items_take(&nodes, node))
		n -= knows(of->never_sync, node) || knows(of->cascades, node);
	return n;
}

/* Reports the settings that remain after a pair has grown, or after gaussha
 * survive. */
static void
check_pair_settings(
    const struct cib_database *of, int nstandbys, struct findings *findings)
{
	if (of->is_lite || nstandbys < 2)
		return;
	if (of->may_stand_alone)
		findings_type(
		    findings_add(findings, SEVERITY_WARNING, of->name,
			"sync_least=0 is meant for a pair, but there are %d standbys: the primary may still acknowledge commits that are on its disk only",
			nstandbys),
		    "pcs resource update %s sync_least=1%s", of->name,
		    of->wants_one_standby ? " sync_standbys=2" : "");
	else if (of->wants_one_standby)
		findings_type(
		    findings_add(findings, SEVERITY_NOTE, of->name,
			"with sync_standbys=1 only one of %d standbys is synchronous: when it fails, writes wait until another has replaced it",
			nstandbys),
		    "pcs resource update %s sync_standbys=2", of->name);
}

void
decide_check_preferences(
    const struct check_facts *facts, struct findings *findings)
{
	for (unsigned i = 0; i < facts->cluster.cib.ndatabases; i++) {
		const struct cib_database *of =
		    &facts->cluster.cib.databases[i];

		check_pair_settings(of, count_standbys(facts, i), findings);
		check_names(of->name, "never_sync", of->never_sync,
		    &facts->keeper, findings);
		check_names(of->name, "never_promoted", of->never_promoted,
		    &facts->keeper, findings);
		check_names(of->name, "promoted_last", of->promoted_last,
		    &facts->keeper, findings);
	}
}
