/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/command_create.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/check/findings.h"
#include "cli/interrupt.h"
#include "cli/items.h"
#include "cli/output.h"
#include "cli/progress.h"
#include "cli/setup/await_database.h"
#include "cli/setup/create_observe.h"
#include "cli/setup/decide_create.h"
#include "cli/setup/decide_resources.h"
#include "cli/setup/password.h"
#include "cli/setup/pcsd.h"
#include "cli/setup/plan.h"
#include "cli/setup/plan_apply.h"
#include "cli/setup/plan_print.h"
#include "cli/subcommand.h"
#include "cli/summary.h"

static void
warn_of_cluster(const struct plan *plan, bool is_soft, FILE *out)
{
	if (is_soft)
		fputs(
		    "# A node that the cluster fences is rebooted, with all other programs on it.\n",
		    out);
	else
		fputs(
		    "# A node that the cluster fences, or whose keeper hangs while it is the primary, is\n"
		    "# rebooted, with all other programs on it. So a node without a watchdog is never\n"
		    "# promoted: \"gaussha prepare\" sets one up on each node.\n",
		    out);
	if (plan->rules.owner != NULL)
		fprintf(out,
		    "# pg_hba.conf will trust the nodes, so local_access=owner is set: on the nodes,\n"
		    "# only root and %s can connect by TCP, and other users' sessions end.\n"
		    "# For applications on the nodes, which can then log in as %s too, run later:\n"
		    "#     pcs resource update %s local_access=vip\n",
		    plan->rules.owner, plan->rules.owner, plan->database);
}

/* Warns of what the cluster may do to its nodes, and of lease=soft, if the plan
 * has steps. */
static void
create_print_warnings(
    const struct plan *plan, const struct adopt_facts *facts, FILE *out)
{
	bool is_soft = decide_resources_is_soft(facts);

	if (plan->nsteps == 0)
		return;
	warn_of_cluster(plan, is_soft, out);
	if (is_soft)
		plan_warn_soft_lease(&facts->watchdog, plan->database, out);
}

void
create_print_plan(const struct plan *plan, const struct adopt_facts *facts,
    bool applies, FILE *out)
{
	bool is_soft = decide_resources_is_soft(facts);

	if (plan->nsteps == 0) {
		fputs("Nothing is left to be done: \"gaussha check\" says "
		      "whether all is well.\n",
		    out);
		return;
	}
	warn_of_cluster(plan, is_soft, out);
	plan_print_steps(plan, 0, plan->nsteps, out);
	/* After the steps, so that it is on the screen with the question. */
	if (is_soft)
		plan_warn_soft_lease(&facts->watchdog, plan->database, out);
	if (!applies)
		fputs("# Nothing was changed. To run these commands, repeat "
		      "this one with --apply.\n",
		    out);
	(void)fflush(out);
}

/* Omits a prefix length. */
static void
print_url_host(const char *address, unsigned port, FILE *out)
{
	bool is_ipv6 = strchr(address, ':') != NULL;

	fprintf(out, "%s%.*s%s:%u", is_ipv6 ? "[" : "",
	    (int)strcspn(address, "/"), address, is_ipv6 ? "]" : "", port);
}

void
create_print_url(const struct create_facts *facts, FILE *out)
{
	const char *vips = facts->client_networks;
	unsigned port = facts->adopt.instance.port;
	char vip[NODE_CONF_NAME_MAX];

	fputs("JDBC URL: jdbc:postgresql://", out);
	if (items_next(&vips, vip)) {
		print_url_host(vip, port, out);
		fputs("/postgres\n", out);
		return;
	}
	for (unsigned i = 0; i < facts->nnodes; i++) {
		fputs(i > 0 ? "," : "", out);
		print_url_host(facts->nodes[i].addresses[0], port, out);
	}
	fputs(
	    "/postgres?targetServerType=master&connectTimeout=2&socketTimeout=10\n",
	    out);
}

/* pcsd describes the other nodes as soon as pcs is authorised.  So runs the
 * step that authorises it, then examines these nodes. */
static bool
authorise_nodes(const char *database, struct create_facts *facts,
    const struct plan *plan, struct why *why)
{
	static struct findings findings;

	if (!plan_apply_steps(plan, 0, 1, why))
		return false;
	progress_begin("examining the other nodes");
	pcsd_status_query(facts);
	create_observe_remote_directories(database, facts);
	progress_end();
	findings.n = 0;
	decide_create_peers(facts, &findings);
	decide_directory_peers(facts, &findings);
	findings_print(&findings, stdout);
	if (findings_count(&findings, SEVERITY_FAULT) == 0)
		return true;
	return why_fail(
	    why, "no cluster was set up: the above must be solved first");
}

static bool
is_confirmed(const struct create_facts *facts)
{
	const struct instance *instance = &facts->adopt.instance;
	struct summary summary = { 0 };
	char nodes[WHY_MAX] = "";

	for (unsigned i = 0; i < facts->nnodes; i++)
		items_append(nodes, sizeof(nodes), facts->nodes[i].name);
	summary_add(&summary, "Nodes", "%s", nodes);
	summary_add(&summary, "Address", "%s",
	    facts->client_networks[0] != '\0' ? facts->client_networks
					      : "no virtual IP is added");
	summary_add(&summary, "Port", "%u", instance->port);
	summary_add(&summary, "Directory", "%s (%s database)",
	    instance->datadir,
	    facts->data == CREATE_DATA_NONE ? "a new" : "the existing");
	summary_add(&summary, "Lost node",
	    "is rebooted with all its programs%s",
	    decide_resources_is_soft(&facts->adopt)
		? ", unless it hangs (lease=soft)"
		: "; a standby takes over");
	return summary_confirm(
	    &summary, "Run these commands? Type yes:", "yes");
}

static bool
apply_creation(const struct arguments *arguments, struct create_facts *facts,
    struct plan *plan, struct why *why)
{
	/* Without authorisation the plan begins with the step that gets it. */
	unsigned nauthorising = facts->is_authorised ? 0 : 1;
	bool is_ready;
	char password[PASSWORD_MAX];

	plan->is_resumable = true;
	plan->is_printed = !arguments->yes;
	if (arguments->yes)
		create_print_warnings(plan, &facts->adopt, stdout);
	else if (plan->nsteps > 0) {
		create_print_plan(plan, &facts->adopt, true, stdout);
		if (!is_confirmed(facts))
			return why_fail(why, SUMMARY_DECLINED);
	}
	if (password_is_needed(plan) &&
	    (!password_read(
		 arguments->password_file, PASSWORD_EXISTING, password, why) ||
		!password_supply(plan, "", password, why)))
		return false;
	interrupt_advise(INTERRUPT_RESUME);
	if ((nauthorising > 0 &&
		!authorise_nodes(arguments->database, facts, plan, why)) ||
	    !plan_apply_steps(plan, nauthorising, plan->nsteps, why)) {
		puts("# Solve what follows, and type the same command again: "
		     "it continues at this step.");
		(void)fflush(stdout);
		return false;
	}
	is_ready = await_database(plan->database, PLAN_AWAIT_TAKEOVER, why);
	plan_warn_cluster_watchdogs(plan->database, stdout);
	if (!is_ready) {
		why_prefix(why,
		    "the database serves, but a standby could not take over yet; \"gaussha status\" shows when it can");
		return false;
	}
	puts("The database serves, and a standby can take over. "
	     "\"gaussha check\" says whether all is well.");
	create_print_url(facts, stdout);
	return true;
}

int
command_create(const struct arguments *arguments)
{
	static struct create_facts facts;
	static struct findings findings;
	static struct plan plan;
	const struct create_options options = {
		.resources = { arguments->database, arguments->vip },
		.gateway = arguments->gateway
	};
	unsigned nfaults;
	struct why why;

	if (geteuid() != 0) {
		why_set(&why, "create makes a cluster: run it as root");
		return output_failure(&why);
	}
	if (arguments->apply)
		interrupt_advise(INTERRUPT_UNCHANGED);
	progress_begin("examining the nodes and openGauss");
	create_observe(arguments, &facts);
	progress_end();
	decide_create(&facts, &options, &findings);
	nfaults = findings_count(&findings, SEVERITY_FAULT);
	findings_print(&findings, stdout);
	if (nfaults > 0) {
		why_set(&why,
		    "nothing was done: %u of the above must be solved first",
		    nfaults);
		return output_failure(&why);
	}
	decide_create_plan(&facts, &options, &plan);
	if (!plan_check(&plan, &why))
		return output_failure(&why);
	if (!arguments->apply) {
		create_print_plan(&plan, &facts.adopt, false, stdout);
		return 0;
	}
	return apply_creation(arguments, &facts, &plan, &why)
		   ? 0
		   : output_failure(&why);
}
