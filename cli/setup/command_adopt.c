/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_adopt.c - gaussha adopt puts a running database under the cluster's
 * control, and --undo takes it out again.
 */
#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/admin/command_declare.h"
#include "cli/arguments.h"
#include "cli/check/findings.h"
#include "cli/check/fitness.h"
#include "cli/cluster/inquiry.h"
#include "cli/cluster/status_lookup.h"
#include "cli/config/set_record.h"
#include "cli/driver.h"
#include "cli/interrupt.h"
#include "cli/items.h"
#include "cli/settings/change.h"
#include "cli/setup/adopt_observe.h"
#include "cli/setup/decide_adopt.h"
#include "cli/setup/plan.h"
#include "cli/setup/plan_apply.h"
#include "cli/setup/plan_host.h"
#include "cli/subcommand.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/terminal/summary.h"
#include "cli/terminal/table.h"
#include "cli/tool.h"
#include "gauss/instance.h"
#include "gauss/settings/conf_file.h"
#include "lib/array.h"
#include "lib/own_files.h"
#include "lib/text.h"
#include "lib/tree.h"
#include "protocol/files.h"
#include "protocol/keeper_calls.h"

#define RELEASE_MS 10000

static bool
is_named(const struct cib_database *database, const char *name)
{
	return strcmp(database->name, name) == 0 ||
	       strcmp(database->clone, name) == 0 ||
	       (name[0] == '/' && tree_is_same(database->datadir, name));
}

/*
 * Plans the steps that keep the virtual IPs on their nodes, so that clients
 * stay connected. The constraints of a virtual IP must be removed first, or it
 * would stop when the database's resource does.
 */
static void
plan_addresses(const struct cib *cib, const struct cib_database *database,
    struct plan *plan)
{
	EACH_OF (bond, cib->bonds, cib->nbonds) {
		if (strcmp(bond->with, database->clone) != 0 &&
		    strcmp(bond->with, database->name) != 0)
			continue;
		if (bond->is_order) {
			plan_step_begin(
			    plan, "pcs constraint order remove %s", bond->what);
			continue;
		}
		plan_step_begin(plan,
		    "pcs resource meta %s resource-stickiness=INFINITY",
		    bond->what);
		plan_step_begin(plan, "pcs constraint colocation remove %s %s",
		    bond->what, bond->with);
	}
}

/*
 * Returns true if the keeper answers but does not know the database, which
 * means that no node was able to start it.
 */
static bool
is_unknown(const char *name)
{
	SCOPED_STATUS status = { 0 };
	struct why why;

	return inquiry_status("", &status, &why) &&
	       status_lookup_database(&status, name, &why) == NULL;
}

/* Repeats the request until the keeper accepts it.  The other nodes' keepers
 * report only a moment later that they no longer manage their instances. */
static struct driver_step
poll_release(void *name, struct why *why)
{
	return DRIVER_STEP(
	    keeper_release(name, why) ? DRIVER_DONE : DRIVER_WAIT,
	    .timeout_ms = RELEASE_MS);
}

/*
 * Returns true if the operand may name this database, whose resource is
 * deleted but whose record is not released yet. The keepers do not know its
 * data directory. So any path matches as long as their record still has a
 * primary, which is so only after an unfinished gaussha adopt --undo.
 */
static bool
is_meant(const struct status_database *database, const char *operand)
{
	const char *name = database->name;
	size_t n = strlen(name);

	if (operand[0] == '/')
		return database->record.primary.id != 0;
	/* The keepers go on listing a database that they have released. */
	if (database->view.active && database->record.primary.id == 0 &&
	    !database->record.held)
		return false;
	return operand[0] == '\0' ||
	       (strncmp(operand, name, n) == 0 &&
		   (operand[n] == '\0' || strcmp(operand + n, "-clone") == 0));
}

struct resource_release {
	const struct arguments *arguments;
	struct check_cluster cluster;
	/*
	 * The database's resource; NULL if an interrupted command has deleted
	 * it.
	 */
	const struct cib_database *database;
	char name[CIB_NAME_MAX];
	bool uses_archiver, has_wal_limit, is_misspelt;
	struct plan plan;
};

/*
 * Detects settings of GaussHA that remain in postgresql.conf: its archive
 * command, and a WAL limit. A limit that the keeper has set is recognised by
 * being 1 kB short of a whole MB. openGauss's default has that property too,
 * and is excluded.
 */
static void
observe_settings(struct resource_release *it)
{
	struct conf_setting settings[] = { { .name = "archive_command" },
		{ .name = "max_size_for_xlog_prune" } };
	static struct instance instance;
	unsigned long limit_kb;
	struct why why;

	if (!cib_open_instance(it->database, &instance, &why) ||
	    !conf_file_read(&instance, "postgresql.conf", settings, 2, &why))
		return;
	it->uses_archiver =
	    strstr(settings[0].value, "/gaussha/gaussha-archive") != NULL;
	limit_kb = strtoul(settings[1].value, NULL, 10);
	it->has_wal_limit = limit_kb % 1024 == 1023 && limit_kb != INT32_MAX;
}

#define SEVERAL "the cluster manages several databases: name one"

/* A release leaves the data directory, and the file of the keeper's record. */
static bool
has_left_trace(const char *operand)
{
	size_t n = strlen(operand) -
		   (g_str_has_suffix(operand, "-clone") ? strlen("-clone") : 0);

	if (operand[0] == '/')
		return HOST_HAS("%s/PG_VERSION", operand);
	return HOST_HAS(
	    OWN_DIRECTORY_STATE "/%.*s." STATE_SUFFIX_RECORD, (int)n, operand);
}

/* Finds the database that the keepers still list although its resource is
 * deleted. it->name stays "" if there is none. */
static bool
find_deleted(struct resource_release *it, struct why *why)
{
	SCOPED_STATUS status = { 0 };
	unsigned n = 0;

	if (!inquiry_status("", &status, why))
		return false;
	EACH_ELEMENT (database, status.databases)
		if (cib_find_database(&it->cluster.cib, database->name, NULL) ==
			NULL &&
		    is_meant(database, it->arguments->operand)) {
			TEXT_COPY(it->name, database->name);
			n++;
		}
	return n <= 1 || why_fail(why, SEVERAL);
}

static bool
observe_release(void *state, struct why *why)
{
	struct resource_release *it = state;
	const char *operand = it->arguments->operand;
	const struct cib *cib = &it->cluster.cib;

	check_observe_cluster(&it->cluster);
	if (!it->cluster.is_there)
		return why_fail(why, "Pacemaker does not answer: %.400s",
		    it->cluster.why.text);
	EACH_OF (database, cib->databases, cib->ndatabases) {
		if (operand[0] != '\0' && !is_named(database, operand))
			continue;
		if (it->database != NULL)
			return why_fail(why, SEVERAL);
		it->database = database;
	}
	if (it->database == NULL) {
		it->is_misspelt =
		    operand[0] != '\0' && !has_left_trace(operand);
		return find_deleted(it, why);
	}
	strcpy(it->name, it->database->name);
	if (cib_has_open_upgrade(cib, it->name, why))
		return false;
	observe_settings(it);
	plan_addresses(cib, it->database, &it->plan);
	plan_step_begin(
	    &it->plan, "pcs resource update %s release=true", it->name);
	plan_step_begin(&it->plan, "pcs resource delete %s",
	    it->database->clone[0] == '\0' ? it->name : it->database->clone);
	return plan_check(&it->plan, why);
}

static struct driver_step
decide_release(
    const void *state, const struct driver_attempt *attempt, struct why *why)
{
	const struct resource_release *it = state;
	const char *operand = it->arguments->operand;
	struct driver_step step = plan_next_act(&it->plan, attempt);

	if (it->name[0] == '\0') {
		why_set(why, "the cluster manages no %s%s",
		    operand[0] == '\0' ? _("database") : _("database "),
		    operand);
		step.verdict = it->is_misspelt ? DRIVER_REFUSE : DRIVER_DONE;
	}
	step.changes_nothing = false; /* the last act releases the record */
	return step;
}

static bool
describe_release(void *state, struct driver_question *question, struct why *why)
{
	const struct resource_release *it = state;
	struct summary *summary = &question->summary;

	(void)why;
	if (it->database == NULL)
		return true;
	language_print(stdout,
	    "# The packet filter ends: the trust lines of pg_hba.conf then admit every local user\n"
	    "# of a node, and only your firewall protects the replication port.\n"
	    "# The database keeps running with its previous replication settings. The cluster\n# will no longer start or promote it:\n");
	plan_print_steps(&it->plan, 0, it->plan.nsteps, stdout);
	if (it->has_wal_limit)
		output_line_format(stdout,
		    "# Note: max_size_for_xlog_prune keeps the limit that GaussHA has set, so that WAL for a lost standby cannot fill the disk. openGauss's default is 2147483647.");
	if (it->uses_archiver)
		output_line_format(stdout,
		    "Warning: archive_command runs gaussha-archive, which is removed with the package. Before that and before a reboot, copy it elsewhere, change archive_command on every node, and delete .gaussha-owner in the archive; otherwise WAL fills the primary's disk. gaussha set can do this only before the release.");
	plan_ask(question);
	summary_add(
	    summary, "Action", "the cluster stops managing %s", it->name);
	summary_add(summary, "Nodes",
	    "no failover, and the cluster does not start it after a boot");
	summary_add(summary, "Clients",
	    "stay connected; a virtual IP no longer follows the primary");
	summary_add(summary, "Data",
	    "is unchanged, but the packet filter no longer protects it");
	summary_add(summary, "Undo", "gaussha adopt --apply");
	return true;
}

/* Deletes the values that gaussha set has recorded, because a later database of
 * the same name would be compared with them. */
static bool
forget_settings(const char *database, struct why *why)
{
	static struct change reset = { .kind = CHANGE_SET, .n = 1 };
	struct config_file record = { 0 };
	bool ok = set_record_read(database, &record, why);

	reset.items[0].is_default = true;
	CONFIG_EACH (item, &record, CONFIG_SETTINGS) {
		TEXT_COPY(reset.items[0].name, item->name);
		ok = ok && set_record_store(database, &reset, why);
	}
	config_clear(&record);
	return ok;
}

static bool
act_release(void *state, const struct driver_step *step, struct why *why)
{
	struct resource_release *it = state;

	if (step->action == PLAN_RUN_STEP)
		return plan_apply_step(&it->plan, step->target - 1, why);
	/* A repeated command finds the database by the keepers' record, so that
	 * is released last. */
	if (!forget_settings(it->name, why) ||
	    (!is_unknown(it->name) &&
		!driver_await(
		    _("waiting for all nodes to release the database"),
		    poll_release, it->name, why)))
		return false;
	/* After an interruption there may be no primary, because nothing
	 * promotes a standby once the resource has release=true. */
	language_print(stdout,
	    it->database == NULL || it->database->is_released
		? _("The cluster no longer manages the database. A node that has booted since the first attempt may not run it: check with gs_ctl query that there is a primary, and otherwise start the last one with gs_ctl restart -M primary.\n")
		: _("The database keeps running, and the cluster no longer manages it.\n"));
	return true;
}

/*
 * How long to wait, after the plan's last step, until the primary acknowledges
 * commits.
 */
#define TAKEOVER_MS 60000

#define UNFINISHED INTERRUPT_REPEAT ", or gaussha adopt --undo to go back"

static void
print_nodes(const struct adopt_facts *facts)
{
	static const char *const heads[] = { N_("NODE"), N_("ADDRESS"),
		N_("ROLE"), N_("NAME"), N_("STREAMS"), N_("KEEPER") };
	static struct table table;

	output_line_format(stdout,
	    "openGauss in %s, port %u, owner %s, programs in %s",
	    facts->instance.datadir, facts->instance.port,
	    facts->instance.owner, facts->instance.gausshome);
	fputc('\n', stdout);
	table_begin(&table, heads, G_N_ELEMENTS(heads));
	for (unsigned i = 0; i < facts->nnodes; i++) {
		const struct adopt_node *node = &facts->nodes[i];
		const char *streams = node->streams ? "yes" : "no";

		table_add(&table, node->name[0] == '\0' ? "?" : node->name,
		    node->address,
		    i == 0 ? db_role_text(facts->state.role) : "Standby",
		    i == 0 ? facts->instance.application_name
			   : node->application_name,
		    i == 0 ? "" : streams,
		    node->has_keeper ? "runs" : "missing", (char *)NULL);
	}
	table_print(&table, stdout);
}

static void
print_plan(const struct plan *plan)
{
	if (plan->nfirst > 0) {
		language_print(stdout,
		    "\n# First, run these by hand, with GaussHA installed on every node; then gaussha adopt again:\n");
		plan_print_steps(plan, 0, plan->nfirst, stdout);
	}
	language_print(stdout,
	    "\n# The database keeps serving; writes wait for a moment during the takeover:\n");
	plan_print_steps(plan, plan->nfirst, plan->nsteps, stdout);
	plan_print_access(plan, stdout);
	(void)fflush(stdout);
}

/*
 * Returns DRIVER_DONE once the keeper reports that commits are acknowledged, or
 * that another node has been promoted since an interrupted gaussha adopt.
 */
static struct driver_step
poll_takeover(void *name, struct why *why)
{
	struct driver_step step = { .verdict = DRIVER_WAIT,
		.timeout_ms = TAKEOVER_MS };
	const struct status_database *database;
	const struct status_node *primary;
	SCOPED_STATUS status = { 0 };

	if (!inquiry_status(name, &status, why))
		return step;
	database = status.databases;
	primary = status_lookup_primary(database);
	if ((database != NULL && database->promotion.writable) ||
	    (primary != NULL && !primary->has_grant &&
		primary->id != status.node))
		step.verdict = DRIVER_DONE;
	why_set(why, "%s", database == NULL ? "" : database->promotion.why);
	return step;
}

struct adopt_run {
	const struct arguments *arguments;
	struct adopt_facts facts;
	struct findings findings;
	struct plan plan;
};

static bool
observe_takeover(void *state, struct why *why)
{
	struct adopt_run *it = state;
	const struct arguments *arguments = it->arguments;
	const struct resource_options options = {
		.database = arguments->database, .vips = arguments->vip
	};
	struct adopt_facts *facts = &it->facts;
	const struct cib_database *existing;
	static struct adopt_server server;

	if (!adopt_server_choose(arguments->operand, &server, why) ||
	    !adopt_observe(&server, facts, why))
		return false;
	facts->release = fitness_read_release(
	    facts->instance.owner, facts->instance.gausshome);
	adopt_observe_vips(options.vips, facts);
	adopt_observe_tolerance(
	    arguments->tolerance_s, facts->has_cluster, facts);
	facts->wants_soft_lease = arguments->soft_lease;
	adopt_observe_watchdogs(facts);
	existing = decide_resources_find(facts);
	decide_adopt_plan(facts, &options, &it->plan);
	if (existing != NULL) {
		decide_adopt_rest(
		    facts, &options, arguments->local_access, &it->findings);
		it->plan.local_access = existing->local_access;
	} else {
		if (arguments->local_access == NULL)
			adopt_observe_sessions(facts);
		decide_adopt(facts, &options, &it->findings);
		plan_set_access(&it->plan, arguments->local_access);
	}
	return declare_plan(arguments, &facts->device, &it->plan, why);
}

static struct driver_step
decide_takeover(
    const void *state, const struct driver_attempt *attempt, struct why *why)
{
	struct driver_step step =
	    plan_next_act(&((const struct adopt_run *)state)->plan, attempt);

	(void)why;
	if (!step.is_last)
		step.unfinished = _(UNFINISHED);
	return step;
}

static void
summarise_takeover(const struct adopt_run *it, struct summary *summary)
{
	const struct adopt_facts *facts = &it->facts;
	const char *vips = it->arguments->vip;
	char nodes[WHY_MAX] = "";

	EACH_OF (node, facts->nodes, facts->nnodes)
		items_append(nodes, sizeof(nodes), node->name);
	summary_add(summary, "Action", "the cluster takes over %s",
	    facts->instance.datadir);
	summary_add(summary, "Nodes",
	    "%s; a lost node is rebooted with all its programs", nodes);
	summary_add(summary, "Address", "%s, port %u",
	    vips[0] != '\0' ? vips : _("no virtual IP is added"),
	    facts->instance.port);
	summary_add(summary, "Clients",
	    "the database keeps serving; writes wait for a moment");
	summary_add(summary, "Undo", "gaussha adopt --undo");
}

/*
 * Prints the findings and the plan. The plan is shown even if there are faults,
 * because its first commands may repair them.
 */
static bool
describe_takeover(
    void *state, struct driver_question *question, struct why *why)
{
	struct adopt_run *it = state;
	unsigned nfaults = findings_count(&it->findings, SEVERITY_FAULT);

	print_nodes(&it->facts);
	if (it->findings.n > 0) {
		putchar('\n');
		output_line_format(stdout,
		    nfaults > 0 ? _("This must be solved first:") : _("Note:"));
	}
	findings_print(&it->findings, stdout);
	if (!plan_check(&it->plan, why))
		return false;
	if (it->plan.nsteps > 0) {
		declare_offer(it->arguments, &it->facts.device,
		    question->attempt->asks && nfaults == 0, &it->plan);
		print_plan(&it->plan);
	} else if (nfaults == 0) {
		language_print(stdout, PLAN_IS_EMPTY);
	}
	if (decide_resources_is_soft(&it->facts))
		plan_warn_soft_lease(it->plan.database, stdout);
	plan_ask(question);
	summarise_takeover(it, &question->summary);
	why->text[0] = '\0';
	if (nfaults > 0 && question->attempt->applies)
		why_set(why,
		    "nothing was done: %u of the above must be solved first",
		    nfaults);
	return nfaults == 0;
}

#define SCORE_MS      15000
#define SCORE_POLL_MS 250

/*
 * Waits until the keeper has written the primary's permanent score. A "pcs
 * resource update" in that moment would restart the database:
 * doc/developers/processes.md, "A change of a parameter".
 */
static void
await_permanent_score(const char *database)
{
	const struct moment deadline = driver_deadline(SCORE_MS);
	const char *path =
	    FORMATTED("//nodes//nvpair[@name='master-%s']", database);

	while (!TOOL_RUN(NULL, "cibadmin", "--query", "--xpath", path) &&
	       driver_again(deadline, SCORE_POLL_MS))
		;
}

static bool
act_takeover(void *state, const struct driver_step *step, struct why *why)
{
	struct plan *plan = &((struct adopt_run *)state)->plan;

	if (step->action == PLAN_RUN_STEP)
		return plan_apply_step(plan, step->target - 1, why);
	if (!driver_await(_("waiting for the primary to acknowledge commits"),
		poll_takeover, plan->database, why))
		return why_fail_in(why,
		    "the cluster manages the database, but writes still wait; \"pcs resource restart %s-clone\" tries again, \"gaussha adopt --undo\" ends the cluster's management",
		    plan->database);
	await_permanent_score(plan->database);
	plan_warn_cluster_watchdogs(plan->database, stdout);
	language_print(stdout,
	    "The cluster manages the database: \"gaussha status\" shows it, \"gaussha adopt --undo\" ends this.\n");
	return true;
}

#define NEEDS_ROOT                                                             \
	"adopt reads the database's files and processes: run it as root"

int
command_adopt(const struct arguments *arguments)
{
	static const struct driver_command adopt = { .name = "adopt",
		.needs_root = N_(NEEDS_ROOT),
		.examining = N_("examining the database and the cluster"),
		.advice =
		    N_("the completed steps remain in effect; " UNFINISHED),
		.observe = observe_takeover,
		.decide = decide_takeover,
		.describe = describe_takeover,
		.act = act_takeover };
	static const struct driver_command undo = { .name = "adopt --undo",
		.needs_root = N_(NEEDS_ROOT),
		.unfinished = N_(INTERRUPT_REPEAT),
		.observe = observe_release,
		.decide = decide_release,
		.describe = describe_release,
		.act = act_release };
	static struct adopt_run takeover;
	static struct resource_release release;
	static struct arguments named;
	struct why why;

	named = *arguments;
	if (named.operand[0] == '\0')
		named.operand = named.database;
	takeover.arguments = arguments;
	release.arguments = &named;
	if (!arguments->undo)
		return driver_run(
		    &adopt, &takeover, arguments, arguments->apply);
	if (arguments->local_access != NULL)
		why_set(&why,
		    "--undo removes the packet filter, and takes no --local-access");
	else if (arguments->single_gateway)
		why_set(&why, "--undo takes no --single-gateway");
	else if (arguments->tolerance_s != 0)
		why_set(&why, "--undo takes no --tolerate");
	else if (arguments->soft_lease)
		why_set(&why, "--undo takes no --soft-lease");
	else if (named.database[0] != '\0' &&
		 strcmp(named.database, named.operand) != 0)
		why_set(&why, "--undo takes the operand or --db, but not both");
	else
		return driver_run(&undo, &release, arguments, true);
	return output_failure(&why);
}
