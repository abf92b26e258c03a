/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/command_create.h"

#include <string.h>

#include "cli/admin/command_declare.h"
#include "cli/arguments.h"
#include "cli/check/findings.h"
#include "cli/cluster/declaration.h"
#include "cli/driver.h"
#include "cli/interrupt.h"
#include "cli/items.h"
#include "cli/setup/await_database.h"
#include "cli/setup/create_observe.h"
#include "cli/setup/decide_create.h"
#include "cli/setup/decide_directory.h"
#include "cli/setup/decide_resources.h"
#include "cli/setup/password.h"
#include "cli/setup/pcsd.h"
#include "cli/setup/plan_apply.h"
#include "cli/subcommand.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "cli/terminal/summary.h"

/* Warns that the cluster may reboot its nodes, and of the risks of lease=soft.
 */
static void
print_warnings(
    const struct plan *plan, const struct adopt_facts *facts, FILE *out)
{
	bool is_soft = decide_resources_is_soft(facts);

	if (is_soft)
		language_print(out,
		    "# A node that the cluster fences is rebooted, with all other programs on it.\n");
	else
		language_print(out,
		    "# A node that the cluster fences, or whose keeper hangs while it is the primary, is\n"
		    "# rebooted, with all other programs on it.\n");
	if (plan->rules.owner != NULL)
		language_print(out,
		    "# pg_hba.conf will trust the nodes, so local_access=owner is set: on the nodes,\n"
		    "# only root and %s can connect by TCP, and other users' sessions end.\n"
		    "# For applications on the nodes, which can then log in as %s too, run later:\n"
		    "#     pcs resource update %s local_access=vip\n",
		    plan->rules.owner, plan->rules.owner, plan->database);
	if (is_soft)
		plan_warn_soft_lease(plan->database, out);
}

void
create_print_plan(const struct plan *plan, const struct adopt_facts *facts,
    bool applies, FILE *out)
{
	if (plan->nsteps == 0) {
		language_print(out, PLAN_IS_EMPTY);
		return;
	}
	plan_print_steps(plan, 0, plan->nsteps, out);
	/* Print the warnings after the steps, so that they are still on the
	 * screen at the confirmation. */
	print_warnings(plan, facts, out);
	if (!applies)
		language_print(out,
		    "# Nothing was changed. To run these commands, repeat "
		    "this one with --apply.\n");
	(void)fflush(out);
}

/* Prints "ADDRESS:PORT" for a URL, without the address's prefix length. */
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

	language_print(out, "JDBC URL: jdbc:postgresql://");
	if (items_next(&vips, vip)) {
		print_url_host(vip, port, out);
		fputs("/postgres?sslmode=prefer\n", out);
		return;
	}
	for (unsigned i = 0; i < facts->nnodes; i++) {
		fputs(i > 0 ? "," : "", out);
		print_url_host(facts->nodes[i].addresses[0], port, out);
	}
	fputs(
	    "/postgres?sslmode=prefer&targetServerType=master&connectTimeout=2&socketTimeout=10\n",
	    out);
}

enum create_action { READ_PASSWORD = PLAN_OWN_ACTIONS, EXAMINE_PEERS };

struct creation {
	const struct arguments *arguments;
	struct create_facts facts;
	struct findings findings;
	struct declaration device;
	struct plan plan;
};

static bool
observe(void *state, struct why *why)
{
	struct creation *it = state;
	const struct arguments *arguments = it->arguments;
	const struct create_options options = {
		.resources = { arguments->database, arguments->vip },
		.gateway = arguments->gateway,
		.single_gateway = arguments->single_gateway,
		.port = arguments->has_port ? arguments->port : 0,
		.name = arguments->cluster_name
	};

	create_observe(arguments, &it->facts);
	decide_create(&it->facts, &options, &it->findings);
	if (!findings_allow(&it->findings, why))
		return false;
	decide_create_plan(&it->facts, &options, &it->plan);
	it->device = decide_create_device(&it->facts, &options);
	return declare_plan(arguments, &it->device, &it->plan, why) &&
	       plan_check(&it->plan, why);
}

static struct driver_step
decide(const void *state, const struct driver_attempt *attempt, struct why *why)
{
	const struct creation *it = state;
	unsigned ndone = attempt->last.target;

	(void)why;
	if (attempt->nacts == 0 && password_is_needed(&it->plan)) {
		struct driver_step step = plan_act(READ_PASSWORD, 0);

		step.advice = _(INTERRUPT_UNCHANGED);
		return step;
	}
	/*
	 * If pcs was not authorised on the other nodes, the plan's first step
	 * has just done that, so those nodes can be examined now.
	 */
	if (!it->facts.is_authorised && attempt->last.action == PLAN_RUN_STEP &&
	    ndone == 1)
		return plan_act(EXAMINE_PEERS, ndone);
	return plan_next_act(&it->plan, attempt);
}

/* Examines the other nodes, and fails if one has a fault.  This needs pcsd,
 * which answers only once pcs is authorised. */
static bool
examine_peers(const char *database, struct create_facts *facts, struct why *why)
{
	static struct findings findings;

	progress_begin("examining the other nodes");
	pcsd_status_query(facts);
	create_observe_remote_directories(database, facts);
	adopt_observe_watchdogs(&facts->adopt);
	progress_end();
	findings.n = 0;
	decide_create_peers(facts, &findings);
	decide_directory_peers(facts, &findings);
	decide_resources_check_lease(&facts->adopt, &findings);
	return findings_allow(&findings, NULL) ||
	       why_fail(why,
		   "no cluster was set up: the above must be solved first");
}

static void
summarise(const struct create_facts *facts, struct summary *summary)
{
	const struct instance *instance = &facts->adopt.instance;
	char nodes[WHY_MAX] = "";

	for (unsigned i = 0; i < facts->nnodes; i++)
		items_append(nodes, sizeof(nodes), facts->nodes[i].name);
	summary_add(summary, "Nodes", "%s", nodes);
	summary_add(summary, "Address", "%s",
	    facts->client_networks[0] != '\0' ? facts->client_networks
					      : _("no virtual IP is added"));
	summary_add(summary, "Port", "%u", instance->port);
	summary_add(summary, "Directory", "%s (%s)", instance->datadir,
	    facts->data == CREATE_DATA_NONE ? _("a new database")
					    : _("the existing database"));
	summary_add(summary, "Lost node", "is rebooted with all its programs%s",
	    decide_resources_is_soft(&facts->adopt)
		? _(", unless it hangs (lease=soft)")
		: _("; a standby takes over"));
}

static bool
describe(void *state, struct driver_question *question, struct why *why)
{
	struct creation *it = state;
	struct plan *plan = &it->plan;

	(void)why;
	plan_ask(question);
	if (question->attempt->applies && plan->nsteps == 0)
		return true;
	/* A command without nodes only adds an address or a database. */
	if (it->facts.names_nodes ||
	    it->facts.adopt.cluster.cib.ndatabases == 0)
		declare_offer(
		    it->arguments, &it->device, question->attempt->asks, plan);
	plan->is_printed = question->attempt->asks;
	if (question->attempt->applies && !question->attempt->asks)
		print_warnings(plan, &it->facts.adopt, stdout);
	else
		create_print_plan(
		    plan, &it->facts.adopt, question->attempt->applies, stdout);
	summarise(&it->facts, &question->summary);
	return true;
}

static bool
conclude(const struct creation *it, struct why *why)
{
	const char *database = it->plan.database;
	bool is_ready = await_database(database, PLAN_AWAIT_TAKEOVER, why);

	plan_warn_cluster_watchdogs(database, stdout);
	if (!is_ready)
		return why_fail_in(why,
		    "the database serves, but a standby could not take over yet; \"gaussha status\" shows when it can");
	output_line(stdout, "The database serves, and a standby can take over. "
			    "\"gaussha check\" says whether all is well.");
	create_print_url(&it->facts, stdout);
	return true;
}

static bool
act(void *state, const struct driver_step *step, struct why *why)
{
	struct creation *it = state;
	char password[PASSWORD_MAX];

	if (step->action == READ_PASSWORD)
		return password_read(it->arguments->password_file,
			   PASSWORD_EXISTING, password, why) &&
		       password_supply(&it->plan, "", password, why);
	if (step->action == PLAN_CONCLUDE)
		return conclude(it, why);
	if (step->action == PLAN_RUN_STEP
		? plan_apply_step(&it->plan, step->target - 1, why)
		: examine_peers(it->arguments->database, &it->facts, why))
		return true;
	output_line(stdout,
	    "# Solve what follows, and type the same command again: "
	    "it continues at this step.");
	return false;
}

int
command_create(const struct arguments *arguments)
{
	static const struct driver_command command = { .name = "create",
		.needs_root = N_("create makes a cluster: run it as root"),
		.examining = N_("examining the nodes and openGauss"),
		.observe = observe,
		.decide = decide,
		.describe = describe,
		.act = act };
	static struct creation creation;

	creation.arguments = arguments;
	return driver_run(&command, &creation, arguments, arguments->apply);
}
