/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/adopt/adopt_undo.h"

#include <stdio.h>
#include <string.h>

#include "cli/common/arguments.h"
#include "cli/common/caller.h"
#include "cli/common/inquiry.h"
#include "cli/common/status_lookup.h"
#include "cli/common/tell.h"
#include "cli/observe/observe_check.h"
#include "cli/plan/import_apply.h"
#include "cli/plan/import_script.h"
#include "cli/plan/import_step.h"

/* The first release with the agent's parameter "release". */
#define RELEASE_SINCE "0.2.0"

static bool
is_named(const struct cib_database *database, const char *name)
{
	return strcmp(database->name, name) == 0 ||
	       strcmp(database->clone, name) == 0 ||
	       strcmp(database->datadir, name) == 0;
}

static const struct cib_database *
choose(const struct cib *cib, const char *name, struct why *why)
{
	const struct cib_database *found = NULL;

	for (unsigned i = 0; i < cib->ndatabases; i++)
		if (name[0] == '\0' || is_named(&cib->databases[i], name)) {
			if (found != NULL) {
				why_set(why,
				    "the cluster manages several databases: name one");
				return NULL;
			}
			found = &cib->databases[i];
		}
	if (found == NULL)
		why_set(why, "the cluster manages no %s%s",
		    name[0] == '\0' ? "database" : "database ", name);
	return found;
}

static bool
is_bound(const struct cib_bond *bond, const struct cib_database *database)
{
	return strcmp(bond->with, database->clone) == 0 ||
	       strcmp(bond->with, database->name) == 0;
}

/* Plans the steps that keep the virtual addresses on their nodes, so that
 * clients stay connected.  The constraints of an address must be removed first:
 * with them, it would stop with the database. */
static void
plan_addresses(const struct cib *cib, const struct cib_database *database,
    struct import_plan *plan)
{
	for (unsigned i = 0; i < cib->nbonds; i++) {
		const struct cib_bond *bond = &cib->bonds[i];

		if (!is_bound(bond, database))
			continue;
		if (!bond->is_order) {
			import_step_begin(plan, "pcs resource meta");
			import_step_word(plan, "%s", bond->what);
			import_step_word(plan, "resource-stickiness=INFINITY");
		}
		import_step_begin(
		    plan, bond->is_order ? "pcs constraint order remove"
					 : "pcs constraint colocation remove");
		import_step_word(plan, "%s", bond->what);
		if (!bond->is_order)
			import_step_word(plan, "%s", bond->with);
	}
}

static void
make_plan(const struct cib *cib, const struct cib_database *database,
    struct import_plan *plan)
{
	memset(plan, 0, sizeof(*plan));
	plan_addresses(cib, database, plan);
	import_step_begin(plan, "pcs resource update");
	import_step_word(plan, "%s", database->name);
	import_step_word(plan, "release=true");
	import_step_begin(plan, "pcs resource delete");
	import_step_word(plan, "%s",
	    database->clone[0] == '\0' ? database->name : database->clone);
}

/* Returns false and sets *why if the database cannot be released, because a
 * node has an agent without the parameter "release": that agent would stop the
 * database. */
static bool
can_release(const struct cib_database *database, struct why *why)
{
	struct json_document document;
	const struct json_value *node;
	bool knows = true;

	if (!inquiry_document(REQUEST_STATUS, database->name, &document, why))
		return false;
	for (node = json_read_first(
		 json_read_first(document.root, "databases"), "nodes");
	     node != NULL && knows; node = node->next) {
		knows = !status_lookup_is_older(node, RELEASE_SINCE);
		if (!knows)
			why_set(why,
			    "GaussHA %s on %s would stop the database there: upgrade it first",
			    json_read_text(node, "version"),
			    json_read_text(node, "name"));
	}
	json_read_close(&document);
	return knows;
}

static bool
is_confirmed(const struct import_plan *plan, const struct arguments *arguments,
    struct why *why)
{
	fputs(
	    "# The packet filter ends: the trust lines of pg_hba.conf then admit every local user\n"
	    "# of a node, and only your firewall protects the replication port.\n"
	    "# The database keeps running with its previous settings. The cluster will no\n# longer start or promote it:\n",
	    stdout);
	import_script_print_steps(plan, 0, plan->nsteps, stdout);
	(void)fflush(stdout);
	if (arguments->yes ||
	    caller_confirms("Run these commands? Type yes:", "yes"))
		return true;
	why_set(why, "not confirmed: nothing was done");
	return false;
}

int
adopt_undo(const struct arguments *arguments)
{
	static struct check_cluster cluster;
	static struct import_plan plan;
	static struct request request;
	const struct cib_database *database;
	struct why why;

	observe_cluster(&cluster);
	if (!cluster.is_there) {
		why_prefix(&cluster.why, "Pacemaker does not answer");
		return tell_failure(&cluster.why);
	}
	database = choose(&cluster.cib, arguments->operand, &why);
	if (database == NULL || !can_release(database, &why))
		return tell_failure(&why);
	make_plan(&cluster.cib, database, &plan);
	if (!is_confirmed(&plan, arguments, &why) ||
	    !import_apply(&plan, &why) ||
	    !inquiry_make(REQUEST_RELEASE, database->name, &request, &why) ||
	    !inquiry_tell(&request, &why))
		return tell_failure(&why);
	fputs(
	    "The database keeps running, and the cluster no longer manages it.\n",
	    stdout);
	return 0;
}
