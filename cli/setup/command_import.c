/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/check/check_facts.h"
#include "cli/check/check_watchdog.h"
#include "cli/interrupt.h"
#include "cli/output.h"
#include "cli/setup/adopt_observe.h"
#include "cli/setup/import_plan.h"
#include "cli/setup/local_access.h"
#include "cli/setup/plain_text.h"
#include "cli/setup/plan_apply.h"
#include "cli/setup/plan_host.h"
#include "cli/setup/plan_print.h"
#include "cli/subcommand.h"
#include "cli/summary.h"
#include "gauss/files/server_files.h"
#include "gauss/files/trusted_path.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "lib/why.h"

#define FILE_MAX 65536

/* Returns true for standard input, and for <(COMMAND) of bash and of zsh. */
static bool
is_own_descriptor(const char *path)
{
	int end = 0;

	(void)sscanf(path, "/dev/fd/%*u%n", &end);
	(void)sscanf(path, "/proc/self/fd/%*u%n", &end);
	return strcmp(path, "/dev/stdin") == 0 ||
	       (end > 0 && path[end] == '\0');
}

/* The file is usually the database owner's, who could make it a pipe, or a link
 * to a device or to a file of root. Returns NULL and sets *why on failure. */
static FILE *
open_file(const char *path, struct why *why)
{
	struct path_walk walk = { .fd = -1, .parent = -1 };
	const char *error = NULL;
	char found[32];
	FILE *file = NULL;

	if (is_own_descriptor(path)) {
		file = fopen(path, "re");
	} else {
		path_walk_open(path, &walk);
		snprintf(found, sizeof(found), "/proc/self/fd/%d", walk.fd);
		if (walk.error != 0)
			error = strerror(walk.error);
		else if (!S_ISREG(walk.st.st_mode))
			error = "it is not a regular file";
		else if (walk.link_owner != 0 && walk.link_owner != geteuid() &&
			 walk.link_owner != walk.st.st_uid)
			error =
			    "a link on the way belongs to another user than the file: name the file itself";
		else
			file = fopen(found, "re");
	}
	if (file == NULL)
		why_set(why, "%s: %s", path,
		    error != NULL ? error : strerror(errno));
	path_walk_close(&walk);
	return file;
}

static bool
read_whole(
    const char *path, char bytes[FILE_MAX], size_t *ret_n, struct why *why)
{
	FILE *file = open_file(path, why);
	int error;

	if (file == NULL)
		return false;
	*ret_n = fread(bytes, 1, FILE_MAX, file);
	error = ferror(file) != 0 ? errno : 0;
	fclose(file);
	if (error != 0)
		why_set(why, "%s: %s", path, strerror(error));
	else if (*ret_n == FILE_MAX)
		why_set(why, "%s is too large for a node.conf", path);
	else
		return true;
	return false;
}

static bool
plan_of_file(const char *path, struct node_conf *conf, struct plan *plan,
    struct why *why)
{
	static struct plan_host local;
	/* Two bytes of UTF-16 can become three of UTF-8. */
	static char bytes[FILE_MAX], text[FILE_MAX * 2];
	size_t n;

	if (!read_whole(path, bytes, &n, why))
		return false;
	if (plain_text_of(bytes, n, text, sizeof(text), why) &&
	    node_conf_parse(text, conf, why)) {
		plan_host_observe(
		    node_conf_value(conf, "config", "db_datadir"), &local);
		if (import_plan_make(conf, &local, plan, why))
			return true;
	}
	why_prefix(why, "%s", path);
	return false;
}

/* The plan always has lease=watchdog. */
static void
warn_of_watchdog(void)
{
	struct host_watchdog_verdict verdict;

	(void)watchdog_is_available(&verdict);
	plan_warn_no_watchdog(&verdict, "db", stdout);
}

/* Prints the plan and asks for confirmation. */
static bool
is_confirmed(
    const struct plan *plan, const struct node_conf *conf, struct why *why)
{
	struct summary summary = { 0 };

	char question[128];

	plan_print_steps(plan, plan->nfirst, plan->nsteps, stdout);
	plan_print_access(plan, stdout);
	warn_of_watchdog();
	(void)fflush(stdout);
	snprintf(question, sizeof(question),
	    "Run these %u commands in this cluster? Type yes:",
	    plan->nsteps - plan->nfirst);
	summary_add(&summary, "Action",
	    "the cluster starts and manages the database; MogHA must be off");
	summary_add(
	    &summary, "Nodes", "a lost node is rebooted with all its programs");
	summary_add(&summary, "Clients",
	    "can write once the cluster has promoted a node");
	summary_add(&summary, "Data", "%s",
	    node_conf_value(conf, "config", "db_datadir"));
	summary_add(&summary, "Undo", "gaussha adopt --undo");
	if (summary_confirm(&summary, question, "yes"))
		return true;
	return why_fail(why, SUMMARY_DECLINED);
}

static bool
is_managed(const char *datadir)
{
	static struct check_cluster cluster;

	check_observe_cluster(&cluster);
	for (unsigned i = 0; i < cluster.cib.ndatabases; i++)
		if (strcmp(cluster.cib.databases[i].datadir, datadir) == 0)
			return true;
	return false;
}

/* Returns true and sets *ret_why if a primary runs in datadir, or a standby
 * that follows one, and the cluster does not manage it.  Such a database must
 * be adopted, not imported: Pacemaker would demote a running primary that has
 * no promotion score yet. */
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
	if ((state.role != ROLE_PRIMARY && !follows) || is_managed(datadir))
		return false;
	why_set(ret_why,
	    "the database in %s is in use, and the cluster would stop it first: run gaussha adopt on the primary's node, which takes it over without a stop",
	    datadir);
	return true;
}

int
command_import(const struct arguments *arguments)
{
	static struct node_conf conf;
	static struct plan plan;
	struct why why;

	if (!plan_of_file(arguments->operand, &conf, &plan, &why))
		return output_failure(&why);
	if (!arguments->apply) {
		if (!local_access_choose(arguments, false, &plan, &why))
			return output_failure(&why);
		import_print(&plan, &conf, stdout);
		warn_of_watchdog();
		return 0;
	}
	if (!is_in_use(node_conf_value(&conf, "config", "db_datadir"), &why))
		why = plan.obstacle;
	if (why.text[0] != '\0') {
		why_prefix(&why, "nothing was done");
		return output_failure(&why);
	}
	plan_print_notes(&plan, stdout);
	interrupt_advise(INTERRUPT_UNCHANGED);
	if (!local_access_choose(arguments, true, &plan, &why) ||
	    (!arguments->yes && !is_confirmed(&plan, &conf, &why)))
		return output_failure(&why);
	interrupt_advise(
	    "the completed steps remain in effect; gaussha import without --apply lists all steps, so that you can run the others");
	if (!plan_apply(&plan, &why))
		return output_failure(&why);
	import_print_rest(&plan, stdout);
	warn_of_watchdog();
	return 0;
}
