/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/check/findings_text.h"
#include "cli/inquiry.h"
#include "cli/interrupt.h"
#include "cli/items.h"
#include "cli/progress.h"
#include "cli/setup/adopt_observe.h"
#include "cli/setup/adopt_server.h"
#include "cli/setup/adopt_undo.h"
#include "cli/setup/decide_adopt.h"
#include "cli/setup/import_apply.h"
#include "cli/setup/import_script.h"
#include "cli/setup/import_step.h"
#include "cli/setup/local_access.h"
#include "cli/setup/watchdog_notice.h"
#include "cli/status_lookup.h"
#include "cli/subcommand.h"
#include "cli/summary.h"
#include "cli/table.h"
#include "cli/tell.h"

/* How long to wait for the first acknowledged commit after the last command. */
#define TAKEOVER_MS 60000
#define POLL_MS     200

#define UNFINISHED INTERRUPT_REPEAT ", or gaussha adopt --undo to go back"

static void
print_nodes(const struct adopt_facts *facts)
{
	static const char *const heads[] = { "NODE", "ADDRESS", "ROLE", "NAME",
		"STREAMS", "KEEPER" };
	static struct table table;
	static char line[2 * PATH_MAX + 256];

	snprintf(line, sizeof(line),
	    "openGauss in %s, port %u, owner %s, programs in %s",
	    facts->instance.datadir, facts->instance.port,
	    facts->instance.owner, facts->instance.gausshome);
	table_say(stdout, line);
	fputc('\n', stdout);
	table_begin(&table, heads, sizeof(heads) / sizeof(heads[0]));
	for (unsigned i = 0; i < facts->nnodes; i++) {
		const struct adopt_node *node = &facts->nodes[i];

		table_row(&table);
		table_set(
		    &table, 0, "%s", node->name[0] == '\0' ? "?" : node->name);
		table_set(&table, 1, "%s", node->address);
		table_set(&table, 2, "%s",
		    i == 0 ? role_text(facts->state.role) : "Standby");
		table_set(&table, 3, "%s",
		    i == 0 ? facts->instance.application_name
			   : node->application_name);
		table_set(&table, 4, "%s",
		    i == 0 ? "" : (node->streams ? "yes" : "no"));
		table_set(
		    &table, 5, "%s", node->has_keeper ? "runs" : "missing");
	}
	table_print(&table, stdout);
}

static void
print_plan(const struct import_plan *plan)
{
	if (plan->nfirst > 0) {
		fputs(
		    "\n# First, run these by hand, with GaussHA installed on every node; then gaussha adopt again:\n",
		    stdout);
		import_script_print_steps(plan, 0, plan->nfirst, stdout);
	}
	fputs(
	    "\n# The database keeps serving; writes wait for a moment during the takeover:\n",
	    stdout);
	import_script_print_steps(plan, plan->nfirst, plan->nsteps, stdout);
	import_script_print_access(plan, stdout);
	(void)fflush(stdout);
}

/* Returns true once the keeper reports that commits are acknowledged, or that
 * another node has been promoted since an interrupted command. */
static bool
is_taken_over(const char *name, struct why *why)
{
	struct json_document document;
	const struct json_value *database, *promotion, *primary;
	bool writable;

	if (!inquiry_document(REQUEST_STATUS, name, &document, why))
		return false;
	database = json_read_first(document.root, "databases");
	promotion = json_read_member(database, "promotion");
	primary = status_lookup_primary(database);
	writable = json_read_flag(promotion, "writable") ||
		   (primary != NULL && !json_read_flag(primary, "has_grant") &&
		       json_read_number(primary, "id") !=
			   json_read_number(document.root, "node"));
	why_set(why, "%s", json_read_text(promotion, "why"));
	json_read_close(&document);
	return writable;
}

static bool
await_takeover(const char *name, struct why *why)
{
	struct moment until = moment_after(moment_now(), TAKEOVER_MS);

	progress_begin_logged("waiting for the primary to acknowledge commits");
	while (!is_taken_over(name, why)) {
		if (moment_left_ms(until, moment_now()) == 0) {
			progress_end();
			why_prefix(why,
			    "the cluster manages the database, but writes still wait; \"pcs resource restart %s-clone\" tries again, \"gaussha adopt --undo\" ends the cluster's management",
			    name);
			return false;
		}
		(void)poll(NULL, 0, POLL_MS);
	}
	progress_end();
	return true;
}

static bool
confirm_takeover(
    const struct adopt_facts *facts, const char *vips, struct why *why)
{
	struct summary summary = { 0 };
	char nodes[WHY_MAX] = "";

	for (unsigned i = 0; i < facts->nnodes; i++)
		items_append(nodes, sizeof(nodes), facts->nodes[i].name);
	summary_add(&summary, "Action", "the cluster takes over %s",
	    facts->instance.datadir);
	summary_add(&summary, "Nodes",
	    "%s; a lost node is rebooted with all its programs", nodes);
	summary_add(&summary, "Address", "%s, port %u",
	    vips[0] != '\0' ? vips : "no virtual IP is added",
	    facts->instance.port);
	summary_add(&summary, "Clients",
	    "the database keeps serving; writes wait for a moment");
	summary_add(&summary, "Undo", "gaussha adopt --undo");
	why_set(why, SUMMARY_DECLINED);
	return summary_confirm(
	    &summary, "Run these commands? Type yes:", "yes");
}

static bool
apply_takeover(const struct import_plan *plan, struct why *why)
{
	interrupt_advise("the completed steps remain in effect; " UNFINISHED);
	if (!import_apply(plan, why)) {
		why_prefix(why, UNFINISHED);
		return false;
	}
	if (!await_takeover(plan->database, why))
		return false;
	watchdog_notice_cluster(plan->database, stdout);
	fputs(
	    "The cluster manages the database: \"gaussha status\" shows it, \"gaussha adopt --undo\" ends this.\n",
	    stdout);
	return true;
}

static int
adopt(const struct arguments *arguments)
{
	static struct adopt_server server;
	static struct adopt_facts facts;
	static struct findings findings;
	static struct import_plan plan;
	const struct resource_wishes options = {
		.database = arguments->database, .vips = arguments->vip
	};
	const struct cib_database *existing;
	unsigned nfaults;
	bool is_found;
	struct why why;

	progress_begin("examining the database and the cluster");
	is_found = adopt_server_choose(arguments->operand, &server, &why) &&
		   adopt_observe(&server, &facts, &why);
	if (is_found)
		adopt_observe_vips(options.vips, &facts);
	progress_end();
	if (!is_found)
		return tell_failure(&why);
	adopt_observe_tolerance(
	    arguments->tolerance_s, facts.has_cluster, &facts);
	existing = arguments->apply ? decide_resources_find(&facts) : NULL;
	if (existing != NULL)
		decide_adopt_rest(
		    &facts, &options, arguments->local_access, &findings);
	else
		decide_adopt(&facts, &options, &findings);
	decide_adopt_plan(&facts, &options, &plan);
	nfaults = findings_count(&findings, SEVERITY_FAULT);
	print_nodes(&facts);
	if (findings.n > 0)
		fputs(nfaults > 0 ? "\nThis must be solved first:\n"
				  : "\nNote:\n",
		    stdout);
	findings_text_print(&findings, stdout);
	if (existing != NULL && existing->local_access[0] != '\0')
		plan.local_access = existing->local_access;
	if (!import_step_check(&plan, &why) ||
	    (existing == NULL &&
		!local_access_choose(
		    arguments, arguments->apply && nfaults == 0, &plan, &why)))
		return tell_failure(&why);
	print_plan(&plan);
	if (decide_resources_is_soft(&facts))
		watchdog_notice_soft(&facts.watchdog, plan.database, stdout);
	if (nfaults > 0 && arguments->apply)
		why_set(&why,
		    "nothing was done: %u of the above must be solved first",
		    nfaults);
	if (nfaults > 0)
		return arguments->apply ? tell_failure(&why) : 1;
	if (!arguments->apply ||
	    ((arguments->yes || confirm_takeover(&facts, options.vips, &why)) &&
		apply_takeover(&plan, &why)))
		return 0;
	return tell_failure(&why);
}

int
command_adopt(const struct arguments *arguments)
{
	struct why why;

	if (geteuid() != 0) {
		why_set(&why,
		    "adopt reads the database's files and processes: run it as root");
		return tell_failure(&why);
	}
	if (arguments->undo && arguments->local_access != NULL) {
		why_set(&why,
		    "--undo removes the packet filter, and takes no --local-access");
		return tell_failure(&why);
	}
	if (arguments->undo && arguments->tolerance_s != 0) {
		why_set(&why, "--undo takes no --tolerate");
		return tell_failure(&why);
	}
	if (arguments->apply)
		interrupt_advise(INTERRUPT_UNCHANGED);
	return arguments->undo ? adopt_undo(arguments) : adopt(arguments);
}
