/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <errno.h>
#include <fcntl.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/admin/command_declare.h"
#include "cli/arguments.h"
#include "cli/check/findings.h"
#include "cli/check/fitness.h"
#include "cli/cluster/declaration.h"
#include "cli/driver.h"
#include "cli/interrupt.h"
#include "cli/setup/adopt_observe.h"
#include "cli/setup/decide_resources.h"
#include "cli/setup/import_plan.h"
#include "cli/setup/peer_watchdog.h"
#include "cli/setup/plain_text.h"
#include "cli/setup/plan_apply.h"
#include "cli/setup/plan_host.h"
#include "cli/subcommand.h"
#include "cli/terminal/output.h"
#include "cli/terminal/summary.h"
#include "gauss/files/server_files.h"
#include "gauss/files/trusted_path.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "lib/why.h"

#define FILE_MAX 65536

struct import {
	const struct arguments *arguments;
	struct node_conf conf;
	struct plan_host local;
	struct check_cluster cluster;
	struct declaration device;
	/* The database's resource if the cluster has it already, or NULL. */
	const struct cib_database *begun;
	struct plan plan;
};

/* Standard input, and <(COMMAND) of bash and of zsh. */
#define OWN_DESCRIPTOR "\\A(/dev/stdin|(/dev|/proc/self)/fd/\\d+)\\z"

/* Opens node.conf safely.  It usually belongs to the database's owner, who
 * could replace it with a pipe, or with a link to a device or to a file of
 * root.  Returns -1 and sets *why on failure. */
static int
open_file(const char *path, struct why *why)
{
	struct path_walk walk = { .fd = -1, .parent = -1 };
	bool is_own = host_matches(OWN_DESCRIPTOR, path);
	int fd = -1;

	if (!is_own)
		path_walk_open(path, &walk);
	if (walk.error != 0)
		why_set(why, "%s", strerror(walk.error));
	else if (!is_own && !S_ISREG(walk.st.st_mode))
		why_set(why, "it is not a regular file");
	else if (walk.link_owner != 0 && walk.link_owner != geteuid() &&
		 walk.link_owner != walk.st.st_uid)
		why_set(why,
		    "a link on the way belongs to another user than the file: name the file itself");
	else if ((fd = open(
		      is_own ? path : PATH_OF("/proc/self/fd/%d", walk.fd),
		      O_RDONLY | O_CLOEXEC)) < 0)
		why_set(why, "%s", strerror(errno));
	path_walk_close(&walk);
	return fd;
}

static bool
plan_of_file(struct import *it, struct why *why)
{
	const char *path = it->arguments->operand;
	struct node_conf *conf = &it->conf;
	/*
	 * The buffer "text" is larger than the buffer "bytes", because two
	 * bytes of UTF-16 can become three of UTF-8.
	 */
	static char bytes[FILE_MAX], text[FILE_MAX * 2];
	SCOPED_FD fd = open_file(path, why);
	ssize_t n = fd < 0 ? 0 : file_read_all(fd, bytes, sizeof(bytes));

	if (n == -EFBIG)
		return why_fail(why, "%s is too large for a node.conf", path);
	if (n < 0)
		return why_fail(why, "%s: %s", path, strerror((int)-n));
	if (fd >= 0 &&
	    plain_text_of(bytes, (size_t)n, text, sizeof(text), why) &&
	    node_conf_parse(text, conf, why)) {
		plan_host_observe(
		    node_conf_value(conf, "config", "db_datadir"), &it->local);
		if (import_plan_make(conf, &it->local, &it->plan, why))
			return true;
	}
	return why_fail_in(why, "%s", path);
}

static void
warn_of_lease(const struct import *it)
{
	if (it->arguments->soft_lease && it->begun == NULL)
		plan_warn_soft_lease(it->plan.database, stdout);
}

/* Returns false if openGauss is too old, or if a host of node.conf has no
 * watchdog. */
static bool
check_hosts(const struct import *it, struct why *why)
{
	static struct findings findings;
	struct peer_watchdog watchdog;
	char owner[ACCOUNT_NAME_MAX];

	findings.n = 0;
	host_usual_owner(it->local.gausshome, owner);
	decide_fitness_release(fitness_read_release(owner, it->local.gausshome),
	    "database", &findings);
	for (unsigned i = 1; i <= IMPORT_HOSTS_MAX; i++) {
		const char *node = import_plan_node(
		    &it->conf, &it->local, FORMATTED("host%u", i));

		if (node == NULL || it->arguments->soft_lease)
			continue;
		peer_watchdog_observe(node, it->local.tolerance_s, &watchdog);
		decide_peer_watchdog(node, &watchdog, &findings);
	}
	return findings_allow(&findings, why);
}

/*
 * Returns true and sets *ret_why if a primary runs in datadir, or a standby
 * that follows one. Unless the cluster already manages such a database, it
 * needs gaussha adopt instead of import, because Pacemaker would demote a
 * running primary that has no promotion score yet.
 */
static bool
is_in_use(const char *datadir, struct why *ret_why)
{
	static struct adopt_server server;
	static struct instance owner;
	struct state_file state;
	bool follows;

	if (!adopt_server_choose(datadir, &server, ret_why) ||
	    !owner_find(server.datadir, &owner) ||
	    !server_state_file_read(&owner, &state))
		return false;
	follows =
	    state.role == ROLE_STANDBY && state.db_state == DB_STATE_NORMAL;
	if (state.role != ROLE_PRIMARY && !follows)
		return false;
	why_set(ret_why,
	    "the database in %s is in use, and the cluster would stop it first: run gaussha adopt on the primary's node, which takes it over without a stop",
	    datadir);
	return true;
}

/* Returns the cluster's quorum device, or else the one for ping_list, which the
 * administrator has yet to set up. */
static struct declaration
find_device(const struct import *it)
{
	static struct settings planned;

	if (it->local.device.gateways[0] != '\0' ||
	    !settings_of_file(it->plan.quorum, &planned))
		return it->local.device;
	return declaration_of(&planned);
}

static bool
observe(void *state, struct why *why)
{
	struct import *it = state;
	const struct cib_database *existing;
	const char *datadir;

	if (!plan_of_file(it, why))
		return false;
	if (it->arguments->soft_lease)
		plan_step_insert(
		    &it->plan, "replication_access=nodes", "lease=soft");
	it->device = find_device(it);
	if (!it->arguments->apply)
		return declare_plan(it->arguments, &it->device, &it->plan, why);
	datadir = node_conf_value(&it->conf, "config", "db_datadir");
	check_observe_cluster(&it->cluster);
	existing = decide_resources_in(&it->cluster.cib, datadir);
	if (existing == NULL && is_in_use(datadir, why))
		it->plan.obstacle = *why;
	if (existing != NULL &&
	    strcmp(existing->name, it->plan.database) == 0) {
		it->begun = existing;
		import_plan_rest(&it->conf, &it->local, &it->cluster.cib,
		    adopt_observe_short_timeouts(
			&it->cluster.cib, it->local.tolerance_s),
		    &it->plan);
	}
	if (!declare_plan(it->arguments, &it->local.device, &it->plan, why))
		return false;
	return it->begun != NULL || it->plan.obstacle.text[0] != '\0' ||
	       check_hosts(it, why);
}

static struct driver_step
decide(const void *state, const struct driver_attempt *attempt, struct why *why)
{
	const struct plan *plan = &((const struct import *)state)->plan;

	if (attempt->applies && plan->obstacle.text[0] != '\0')
		return driver_refuse(
		    why, "nothing was done: %.490s", plan->obstacle.text);
	if (plan->nsteps == plan->nfirst)
		return driver_done(why,
		    "Nothing is left to be done: the cluster has this database and its addresses already; pcs resource update changes their parameters");
	return plan_next_act(plan, attempt);
}

static void
ask_to_run(const struct import *it, struct driver_question *question)
{
	const struct plan *plan = &it->plan;
	struct summary *summary = &question->summary;

	plan_print_steps(plan, plan->nfirst, plan->nsteps, stdout);
	plan_print_access(plan, stdout);
	warn_of_lease(it);
	snprintf(question->text, sizeof(question->text),
	    _("Run these %u commands in this cluster? Type yes:"),
	    plan->nsteps - plan->nfirst);
	summary_add(summary, "Action",
	    "the cluster starts and manages the database; MogHA must be off");
	summary_add(
	    summary, "Nodes", "a lost node is rebooted with all its programs");
	summary_add(summary, "Clients",
	    "can write once the cluster has promoted a node");
	summary_add(summary, "Data", "%s",
	    node_conf_value(&it->conf, "config", "db_datadir"));
	summary_add(summary, "Undo", "gaussha adopt --undo");
}

static bool
describe(void *state, struct driver_question *question, struct why *why)
{
	struct import *it = state;
	struct plan *plan = &it->plan;

	plan_ask(question);
	if (question->attempt->applies)
		plan_print_notes(plan, stdout);
	if (it->begun != NULL) {
		output_line_format(stdout,
		    "# Note: the cluster has the database already, which keeps its parameters: only what is missing is done.");
		plan->local_access = it->begun->local_access;
	} else {
		plan_set_access(plan, it->arguments->local_access);
		if (!plan_check(plan, why))
			return false;
	}
	declare_offer(it->arguments, &it->device,
	    question->attempt->asks && it->local.device.has_vote, plan);
	if (question->attempt->asks)
		ask_to_run(it, question);
	if (!question->attempt->applies) {
		import_print(plan, &it->conf, stdout);
		warn_of_lease(it);
	}
	return true;
}

static bool
act(void *state, const struct driver_step *step, struct why *why)
{
	const struct plan *plan = &((const struct import *)state)->plan;

	if (step->action == PLAN_RUN_STEP)
		return plan_apply_step(plan, step->target - 1, why);
	import_print_rest(plan, stdout);
	warn_of_lease(state);
	return true;
}

int
command_import(const struct arguments *arguments)
{
	static const struct driver_command command = { .name = "import",
		.examining = N_("reading the file"),
		.unfinished = N_(INTERRUPT_RESUME),
		.observe = observe,
		.decide = decide,
		.describe = describe,
		.act = act };
	static struct import import;

	import.arguments = arguments;
	return driver_run(&command, &import, arguments, arguments->apply);
}
