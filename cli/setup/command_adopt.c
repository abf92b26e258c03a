/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_adopt.c - gaussha adopt puts a running database under the cluster's
 * control, and --undo takes it out again.
 */
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/check/check_facts.h"
#include "cli/check/findings.h"
#include "cli/follow.h"
#include "cli/inquiry.h"
#include "cli/interrupt.h"
#include "cli/items.h"
#include "cli/output.h"
#include "cli/progress.h"
#include "cli/setup/adopt_observe.h"
#include "cli/setup/decide_adopt.h"
#include "cli/setup/local_access.h"
#include "cli/setup/plan.h"
#include "cli/setup/plan_apply.h"
#include "cli/setup/plan_print.h"
#include "cli/status_lookup.h"
#include "cli/subcommand.h"
#include "cli/summary.h"
#include "cli/table.h"
#include "gauss/files/conf_file.h"
#include "gauss/instance.h"

/* The first release with the agent's parameter "release". */
#define RELEASE_SINCE "0.2.0"
#define RELEASE_MS    10000

static bool
is_named(const struct cib_database *database, const char *name)
{
	return strcmp(database->name, name) == 0 ||
	       strcmp(database->clone, name) == 0 ||
	       strcmp(database->datadir, name) == 0;
}

static const struct cib_database *
choose_database(const struct cib *cib, const char *name, struct why *why)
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
    struct plan *plan)
{
	for (unsigned i = 0; i < cib->nbonds; i++) {
		const struct cib_bond *bond = &cib->bonds[i];

		if (!is_bound(bond, database))
			continue;
		if (!bond->is_order) {
			plan_step_begin(plan,
			    "pcs resource meta %s resource-stickiness=INFINITY",
			    bond->what);
		}
		plan_step_begin(plan, bond->is_order
					  ? "pcs constraint order remove"
					  : "pcs constraint colocation remove");
		plan_step_arg(plan, "%s", bond->what);
		if (!bond->is_order)
			plan_step_arg(plan, "%s", bond->with);
	}
}

static void
plan_release(const struct cib *cib, const struct cib_database *database,
    struct plan *plan)
{
	memset(plan, 0, sizeof(*plan));
	plan_addresses(cib, database, plan);
	plan_step_begin(
	    plan, "pcs resource update %s release=true", database->name);
	plan_step_begin(plan, "pcs resource delete %s",
	    database->clone[0] == '\0' ? database->name : database->clone);
}

/* Returns true if the keeper answers, and has never heard of the database: no
 * node could start it. */
static bool
is_unknown(const char *name)
{
	struct keeper_status status;
	struct why why;
	bool is;

	if (!inquiry_status("", &status, &why))
		return false;
	is = status_lookup_database(&status, name, &why) == NULL;
	keeper_status_free(&status);
	return is;
}

/* Returns false and sets *why if the database cannot be released, because a
 * node has an agent without the parameter "release": that agent would stop the
 * database. */
static bool
can_release(const struct cib_database *database, struct why *why)
{
	struct keeper_status status;
	const struct status_node *node;
	bool knows = true;

	if (!inquiry_status(database->name, &status, why))
		return false;
	for (node = status.databases == NULL ? NULL : status.databases->nodes;
	     node != NULL && knows; node = node->next) {
		knows = !status_lookup_is_older(node, RELEASE_SINCE);
		if (!knows)
			why_set(why,
			    "GaussHA %s on %s would stop the database there: upgrade it first",
			    node->version, node->name);
	}
	keeper_status_free(&status);
	return knows;
}

static bool
confirm_undo(const struct plan *plan, const char *name,
    const struct arguments *arguments, struct why *why)
{
	struct summary summary = { 0 };

	fputs(
	    "# The packet filter ends: the trust lines of pg_hba.conf then admit every local user\n"
	    "# of a node, and only your firewall protects the replication port.\n"
	    "# The database keeps running with its previous settings. The cluster will no\n# longer start or promote it:\n",
	    stdout);
	plan_print_steps(plan, 0, plan->nsteps, stdout);
	(void)fflush(stdout);
	summary_add(&summary, "Action", "the cluster stops managing %s", name);
	summary_add(&summary, "Nodes",
	    "no failover, and the cluster does not start it after a boot");
	summary_add(&summary, "Clients",
	    "stay connected; a virtual IP no longer follows the primary");
	summary_add(&summary, "Data",
	    "is unchanged, but the packet filter no longer protects it");
	summary_add(&summary, "Undo", "gaussha adopt --apply");
	if (arguments->yes ||
	    summary_confirm(&summary, "Run these commands? Type yes:", "yes"))
		return true;
	return why_fail(why, SUMMARY_DECLINED);
}

/* The other nodes' keepers report the end of their instances a moment later. */
static bool
release_record(const char *name, struct why *why)
{
	struct moment until = moment_after(moment_now(), RELEASE_MS);
	static struct request request;
	bool ok;

	if (is_unknown(name))
		return true;
	if (!inquiry_make(REQUEST_RELEASE, name, &request, why))
		return false;
	progress_begin("waiting for all nodes to release %s", name);
	do
		ok = inquiry_send(&request, why);
	while (!ok && follow_wait(until));
	progress_end();
	return ok;
}

static bool
is_resource(const struct cib *cib, const char *name)
{
	for (unsigned i = 0; i < cib->ndatabases; i++)
		if (strcmp(cib->databases[i].name, name) == 0)
			return true;
	return false;
}

/* The keepers do not know the directory of a deleted resource, but only an
 * unfinished command leaves a primary in its record. */
static bool
is_meant(const struct status_database *database, const char *operand)
{
	const char *name = database->name;
	size_t n = strlen(name);

	if (operand[0] == '/')
		return database->record.primary.id != 0;
	return operand[0] == '\0' ||
	       (strncmp(operand, name, n) == 0 &&
		   (operand[n] == '\0' || strcmp(operand + n, "-clone") == 0));
}

/* Finds a database that the keepers still list although its resource is
 * deleted. Returns false unless there is exactly one. */
static bool
find_deleted(
    const struct cib *cib, const char *operand, char ret_name[CIB_NAME_MAX])
{
	struct keeper_status status;
	unsigned n = 0;
	struct why why;

	if (!inquiry_status("", &status, &why))
		return false;
	for (const struct status_database *database = status.databases;
	     database != NULL; database = database->next) {
		const char *name = database->name;

		if (is_resource(cib, name) || !is_meant(database, operand))
			continue;
		snprintf(ret_name, CIB_NAME_MAX, "%s", name);
		n++;
	}
	keeper_status_free(&status);
	return n == 1;
}

static void
warn_of_archive(const struct cib_database *database)
{
	static struct instance instance;
	struct conf_setting command = { .name = "archive_command" };
	struct why why;

	if (instance_open_leniently(database->datadir, database->gausshome, 0,
		0, &instance, &why) == OCF_SUCCESS &&
	    conf_file_read(&instance, "postgresql.conf", &command, 1, &why) &&
	    strstr(command.value, "/gaussha/gaussha-archive") != NULL)
		fputs(
		    "Warning: archive_command runs gaussha-archive, which is removed with the package. Before that, copy it elsewhere and change archive_command on every node; otherwise WAL fills the primary's disk.\n",
		    stdout);
}

/* Nothing promotes a standby once release=true is set. */
static void
print_undo_result(bool was_interrupted)
{
	fputs(
	    was_interrupted
		? "The cluster no longer manages the database. A node that has booted since the first attempt may not run it: check with gs_ctl query that there is a primary, and otherwise start the last one with gs_ctl restart -M primary.\n"
		: "The database keeps running, and the cluster no longer manages it.\n",
	    stdout);
}

static bool
release_database(const struct cib *cib, const struct cib_database *database,
    const struct arguments *arguments, struct why *why)
{
	static struct plan plan;

	if (!is_unknown(database->name) && !can_release(database, why))
		return false;
	plan_release(cib, database, &plan);
	if (!confirm_undo(&plan, database->name, arguments, why))
		return false;
	if (!plan_apply(&plan, why) || !release_record(database->name, why)) {
		why_prefix(why, INTERRUPT_REPEAT);
		return false;
	}
	warn_of_archive(database);
	print_undo_result(database->is_released);
	return true;
}

/* Returns the exit status, after printing any error. */
static int
adopt_undo(const struct arguments *arguments)
{
	static struct check_cluster cluster;
	const struct cib_database *database;
	char deleted[CIB_NAME_MAX];
	struct why why;

	interrupt_advise(INTERRUPT_RESUME);
	check_observe_cluster(&cluster);
	if (!cluster.is_there) {
		why_prefix(&cluster.why, "Pacemaker does not answer");
		return output_failure(&cluster.why);
	}
	database = choose_database(&cluster.cib, arguments->operand, &why);
	if (database != NULL)
		return !cib_has_open_upgrade(
			   &cluster.cib, database->name, &why) &&
			       release_database(
				   &cluster.cib, database, arguments, &why)
			   ? 0
			   : output_failure(&why);
	if ((arguments->operand[0] == '\0' && cluster.cib.ndatabases > 0) ||
	    !find_deleted(&cluster.cib, arguments->operand, deleted) ||
	    !release_record(deleted, &why))
		return output_failure(&why);
	print_undo_result(true);
	return 0;
}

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
	output_line(stdout, line);
	fputc('\n', stdout);
	table_begin(&table, heads, sizeof(heads) / sizeof(heads[0]));
	for (unsigned i = 0; i < facts->nnodes; i++) {
		const struct adopt_node *node = &facts->nodes[i];

		table_row(&table);
		table_set(
		    &table, 0, "%s", node->name[0] == '\0' ? "?" : node->name);
		table_set(&table, 1, "%s", node->address);
		table_set(&table, 2, "%s",
		    i == 0 ? db_role_text(facts->state.role) : "Standby");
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
print_plan(const struct plan *plan)
{
	if (plan->nfirst > 0) {
		fputs(
		    "\n# First, run these by hand, with GaussHA installed on every node; then gaussha adopt again:\n",
		    stdout);
		plan_print_steps(plan, 0, plan->nfirst, stdout);
	}
	fputs(
	    "\n# The database keeps serving; writes wait for a moment during the takeover:\n",
	    stdout);
	plan_print_steps(plan, plan->nfirst, plan->nsteps, stdout);
	plan_print_access(plan, stdout);
	(void)fflush(stdout);
}

static bool
is_other_primary(const struct status_node *primary, int64_t self)
{
	return primary != NULL && !primary->has_grant && primary->id != self;
}

/* Returns true once the keeper reports that commits are acknowledged, or that
 * another node has been promoted since an interrupted command. */
static bool
is_taken_over(const char *name, struct why *why)
{
	const struct status_database *database;
	struct keeper_status status;
	bool writable;

	if (!inquiry_status(name, &status, why))
		return false;
	database = status.databases;
	writable =
	    database != NULL &&
	    (database->promotion.writable ||
		is_other_primary(status_lookup_primary(database), status.node));
	why_set(why, "%s", database == NULL ? "" : database->promotion.why);
	keeper_status_free(&status);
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
apply_takeover(const struct plan *plan, struct why *why)
{
	interrupt_advise("the completed steps remain in effect; " UNFINISHED);
	if (!plan_apply(plan, why)) {
		why_prefix(why, UNFINISHED);
		return false;
	}
	if (!await_takeover(plan->database, why))
		return false;
	plan_warn_cluster_watchdogs(plan->database, stdout);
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
	static struct plan plan;
	const struct resource_options options = {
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
		return output_failure(&why);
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
	findings_print(&findings, stdout);
	if (existing != NULL && existing->local_access[0] != '\0')
		plan.local_access = existing->local_access;
	if (!plan_check(&plan, &why) ||
	    (existing == NULL &&
		!local_access_choose(
		    arguments, arguments->apply && nfaults == 0, &plan, &why)))
		return output_failure(&why);
	print_plan(&plan);
	if (decide_resources_is_soft(&facts))
		plan_warn_soft_lease(&facts.watchdog, plan.database, stdout);
	if (nfaults > 0 && arguments->apply)
		why_set(&why,
		    "nothing was done: %u of the above must be solved first",
		    nfaults);
	if (nfaults > 0)
		return arguments->apply ? output_failure(&why) : 1;
	if (!arguments->apply ||
	    ((arguments->yes || confirm_takeover(&facts, options.vips, &why)) &&
		apply_takeover(&plan, &why)))
		return 0;
	return output_failure(&why);
}

int
command_adopt(const struct arguments *arguments)
{
	struct why why;

	if (geteuid() != 0) {
		why_set(&why,
		    "adopt reads the database's files and processes: run it as root");
		return output_failure(&why);
	}
	if (arguments->undo && arguments->local_access != NULL) {
		why_set(&why,
		    "--undo removes the packet filter, and takes no --local-access");
		return output_failure(&why);
	}
	if (arguments->undo && arguments->tolerance_s != 0) {
		why_set(&why, "--undo takes no --tolerate");
		return output_failure(&why);
	}
	if (arguments->apply)
		interrupt_advise(INTERRUPT_UNCHANGED);
	return arguments->undo ? adopt_undo(arguments) : adopt(arguments);
}
