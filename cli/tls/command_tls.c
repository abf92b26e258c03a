/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_tls.c - gaussha tls: turns TLS on, renews the certificate, or
 * installs the site's own.
 *
 * All nodes get one certificate, which names the virtual IPs and every node.
 * The keys travel through Corosync, which must be encrypted.
 */
#include <stdio.h>
#include <string.h>

#include "cli/arguments.h"
#include "cli/check/findings.h"
#include "cli/cluster/cib.h"
#include "cli/cluster/selection.h"
#include "cli/cluster/status_lookup.h"
#include "cli/driver.h"
#include "cli/interrupt.h"
#include "cli/items.h"
#include "cli/remote/remote.h"
#include "cli/settings/settings_nodes.h"
#include "cli/setup/plan.h"
#include "cli/setup/plan_apply.h"
#include "cli/subcommand.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/tls/authority.h"
#include "cli/tls/decide_tls.h"
#include "cli/tls/tls_files.h"
#include "gauss/files/small_file.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "lib/account.h"
#include "lib/certificate.h"
#include "lib/text.h"

/* The keeper of a node that create or add has just started needs a moment. */
#define SILENT_MS 30000
#define FILE_MAX  65536
#define NAMES_MAX 4096

struct tls_nodes {
	char database[CIB_NAME_MAX], owner[ACCOUNT_NAME_MAX];
	char names[NAMES_MAX];    /* what a new certificate would name */
	char silent[WHY_MAX / 2]; /* the nodes that are off */
	char voters[WHY_MAX / 2]; /* those without the owner's account */
	/*
	 * The identity that clients see, or else that of any node, and the
	 * authority that has signed it. A site's own has no authority.
	 */
	char server[IDENTITY_MAX], authority[IDENTITY_MAX];
	bool differ; /* a node lacks these, or has others */

	struct remote_nodes cluster;
};

/* Adds a name, or an address without its prefix length. */
static void
add_name(struct tls_nodes *nodes, const char *text)
{
	char name[AUTHORITY_NAME_MAX];

	if (text == NULL)
		return;
	snprintf(name, sizeof(name), "%.*s", (int)strcspn(text, "/"), text);
	if (!text_has_word(nodes->names, name))
		items_append(nodes->names, sizeof(nodes->names), name);
}

static void
add_nodes(struct tls_nodes *nodes, const struct settings *corosync)
{
	for (unsigned i = 0; i < settings_nodes(corosync); i++) {
		add_name(nodes, settings_of_node(corosync, i, "name"));
		for (unsigned k = 0; k < SETTINGS_LINKS_MAX; k++)
			add_name(nodes, settings_of_node(corosync, i,
					    FORMATTED("ring%u_addr", k)));
	}
}

static bool
open_resource(const char *database, struct tls_nodes *nodes,
    char ret_primary[CIB_NAME_MAX], struct why *why)
{
	const struct status_database *status = selection_peek(database, why);
	const struct cib_database *resource;
	static struct instance instance;
	static struct cib cib;

	if (status == NULL)
		return false;
	TEXT_COPY(nodes->database, status->name);
	snprintf(ret_primary, CIB_NAME_MAX, "%s",
	    status_lookup_primary_name(status));
	memset(&cib, 0, sizeof(cib));
	resource = cib_query_database(nodes->database, &cib, why);
	if (resource == NULL || !cib_query_constraints(&cib, why) ||
	    !cib_open_instance(resource, &instance, why))
		return false;
	TEXT_COPY(nodes->owner, instance.owner);
	for (unsigned i = 0; i < cib.nvips; i++)
		if (cib_vip_may_serve(&cib, &cib.vips[i], resource))
			add_name(nodes, cib.vips[i].ip);
	return true;
}

static bool
open_directory(
    const struct arguments *arguments, struct tls_nodes *nodes, struct why *why)
{
	static struct instance instance;
	static struct account owner;

	if (!owner_find(arguments->datadir, &instance) ||
	    !account_find(instance.uid, &owner))
		return why_fail(
		    why, "%.300s is no data directory", arguments->datadir);
	TEXT_COPY(nodes->database, arguments->database);
	TEXT_COPY(nodes->owner, owner.name);
	return true;
}

/* A node that is off is no failure: it is added to nodes->silent. */
static bool
ask_nodes(struct tls_nodes *nodes, const struct envelope_command *command,
    const struct tls_files *request, struct why *why)
{
	bool ok = true;

	nodes->silent[0] = '\0';
	remote_ask_all(&nodes->cluster, command, request);
	EACH_REMOTE (node, &nodes->cluster) {
		if (node->has_succeeded)
			continue;
		if (node->state == REMOTE_OFFLINE ||
		    node->state == REMOTE_NO_KEEPER)
			items_join(
			    nodes->silent, sizeof(nodes->silent), node->name);
		else if (node->state == REMOTE_TOO_OLD)
			ok = why_fail(why,
			    "%s runs a GaussHA before 0.9.0: upgrade it first",
			    node->name);
		else
			ok = why_fail(
			    why, "on %s, %s", node->name, node->why.text);
	}
	return ok;
}

/* Prefers the primary's certificate, because clients verify that. */
static void
choose_identities(struct tls_nodes *nodes, const char *primary)
{
	nodes->server[0] = nodes->authority[0] = nodes->voters[0] = '\0';
	nodes->differ = false;
	EACH_REMOTE (node, &nodes->cluster) {
		const struct tls_files *files = node->data;

		if (files != NULL && files->server[0] != '\0' &&
		    (nodes->server[0] == '\0' ||
			items_same(node->name, primary)))
			TEXT_COPY(nodes->server, files->server);
	}
	EACH_REMOTE (node, &nodes->cluster) {
		const struct tls_files *files = node->data;

		if (files != NULL && nodes->authority[0] == '\0' &&
		    (nodes->server[0] == '\0' ||
			authority_has_signed(files->authority, nodes->server)))
			TEXT_COPY(nodes->authority, files->authority);
	}
	EACH_REMOTE (node, &nodes->cluster) {
		const struct tls_files *files = node->data;

		if (files == NULL)
			continue;
		if (files->owner[0] == '\0')
			items_join(
			    nodes->voters, sizeof(nodes->voters), node->name);
		else if (strcmp(files->server, nodes->server) != 0 ||
			 strcmp(files->authority, nodes->authority) != 0)
			nodes->differ = true;
	}
}

/*
 * Reads the files of all nodes. --datadir is given if the database is no
 * resource yet, and --vip for addresses that are not its resources yet.
 */
static bool
observe_nodes(
    const struct arguments *arguments, struct tls_nodes *nodes, struct why *why)
{
	char primary[CIB_NAME_MAX] = "";
	static struct settings corosync;

	nodes->names[0] = '\0';
	if (arguments->datadir[0] != '\0'
		? !open_directory(arguments, nodes, why)
		: !open_resource(arguments->database, nodes, primary, why))
		return false;
	if (!settings_read(&corosync))
		return why_fail(why, COROSYNC_FILE " cannot be read");
	if (!settings_are_encrypted(&corosync))
		return why_fail(why,
		    "Corosync would send the keys unencrypted: run pcs cluster config update crypto cipher=aes256 hash=sha256");
	EACH_ITEM (vip, arguments->vip)
		add_name(nodes, vip);
	add_nodes(nodes, &corosync);
	remote_list(&corosync, &nodes->cluster);
	if (!ask_nodes(nodes, &tls_files_read_command,
		&(struct tls_files){
		    .database = nodes->database, .owner = nodes->owner },
		why))
		return false;
	choose_identities(nodes, primary);
	return true;
}

/* Returns true if nodes->server is not from GaussHA's authority. */
static bool
has_site_certificate(const struct tls_nodes *nodes)
{
	return nodes->server[0] != '\0' && nodes->authority[0] == '\0';
}

/*
 * Writes the certificate on all nodes that are on. Unless it is the site's own,
 * issues it anew first, and makes the authority if there is none.
 */
static bool
spread(struct tls_nodes *nodes, struct why *why)
{
	const struct tls_files files = { nodes->database, nodes->owner,
		nodes->server, nodes->authority };

	if (!has_site_certificate(nodes) &&
	    ((nodes->authority[0] == '\0' &&
		 !authority_make(nodes->database, nodes->authority, why)) ||
		!authority_issue(
		    nodes->authority, nodes->names, nodes->server, why)))
		return false;
	return ask_nodes(nodes, &tls_files_write_command, &files, why);
}

enum tls_verb { TLS_ON, TLS_RENEW, TLS_INSTALL };
enum tls_action { SPREAD = 1, RUN_STEP, CONCLUDE };

struct tls_run {
	const struct arguments *arguments;
	enum tls_verb verb;
	char imported[IDENTITY_MAX];
	struct tls_nodes nodes;
	bool needs_spread;
	struct tls_settings settings;
	struct plan plan;
};

static bool
observe_settings(struct tls_run *it, struct why *why)
{
	const char *database = it->nodes.database;
	static struct settings_nodes nodes;

	if (!settings_nodes_find(database, &nodes, why) ||
	    !settings_nodes_list(&nodes, why))
		return false;
	it->settings = (struct tls_settings){ 0 };
	for (unsigned i = 0; i < nodes.n; i++)
		if (nodes.all[i].timing == TIMING_NOW)
			decide_tls_add_node(
			    database, nodes.all[i].reply, &it->settings);
	return it->settings.rules != NULL ||
	       why_fail(why,
		   "no node that is on has the database's files to check the change: start one first");
}

static bool
observe(void *state, struct why *why)
{
	struct tls_run *it = state;
	const struct arguments *arguments = it->arguments;
	struct tls_nodes *nodes = &it->nodes;
	bool is_new = arguments->datadir[0] != '\0', has_none;

	if (!observe_nodes(arguments, nodes, why) ||
	    (it->verb != TLS_RENEW && !observe_settings(it, why)))
		return false;
	has_none = nodes->server[0] == '\0' && nodes->authority[0] == '\0';
	it->needs_spread =
	    it->verb != TLS_ON || nodes->differ ||
	    (!has_site_certificate(nodes) &&
		certificate_days_left(nodes->server) < CERTIFICATE_RENEW_DAYS);
	if (it->verb == TLS_INSTALL) {
		TEXT_COPY(nodes->server, it->imported);
		nodes->authority[0] = '\0';
		return true;
	}
	if (it->verb == TLS_RENEW)
		return !has_none || is_new ||
		       why_fail(why,
			   "no node that is on has a certificate from this command: run gaussha tls on, or gaussha tls install");
	if (has_none && it->settings.has_other_file)
		return why_fail(why,
		    "ssl is on with a certificate that clients may verify: run gaussha tls install with it first");
	decide_tls_plan(nodes->database, &it->settings, &it->plan);
	return plan_check(&it->plan, why);
}

/*
 * A node that is off does not prevent a renewal, because the certificate may be
 * about to expire. The command then stays unfinished.
 */
static struct driver_step
decide(const void *state, const struct driver_attempt *attempt, struct why *why)
{
	const struct tls_run *it = state;
	unsigned ndone = attempt->last.target;

	if (attempt->nacts == 0 && it->nodes.silent[0] != '\0') {
		if (it->verb == TLS_ON)
			return driver_refuse(why,
			    "all nodes must be on: start %s", it->nodes.silent);
		why_set(why, "waiting for %s", it->nodes.silent);
		if (attempt->applies && !attempt->has_waited)
			return DRIVER_STEP(
			    DRIVER_WAIT, .timeout_ms = SILENT_MS);
	}
	if (attempt->nacts == 0 && it->needs_spread)
		return plan_act(SPREAD, 0);
	if (ndone < it->plan.nsteps)
		return plan_act(RUN_STEP, ndone + 1);
	if (attempt->nacts > 0 || it->plan.nnotes > 0)
		return plan_last_act(CONCLUDE);
	return driver_done(why, "TLS is on, and nothing is left to be done.");
}

static void
print_certificate(const struct tls_nodes *nodes)
{
	if (has_site_certificate(nodes)) {
		language_print(stdout,
		    "# Copy your own certificate to all nodes; gaussha tls install replaces it\n");
		return;
	}
	if (nodes->authority[0] == '\0')
		language_print(stdout, "# Make a certificate authority\n");
	language_print(stdout, "# Give all nodes a new certificate for %s\n",
	    nodes->names + strspn(nodes->names, " "));
}

static bool
describe(void *state, struct driver_question *question, struct why *why)
{
	struct tls_run *it = state;
	struct summary *summary = &question->summary;

	(void)why;
	if (it->needs_spread)
		print_certificate(&it->nodes);
	plan_print_steps(&it->plan, 0, it->plan.nsteps, stdout);
	plan_print_notes(&it->plan, stdout);
	it->plan.is_printed = true;
	question->keeps_facts = true;
	summary_add(summary, "Action", "make the changes above on all nodes");
	if (it->verb == TLS_INSTALL)
		summary_add(summary, "Clients",
		    "stay connected; those that verify the server must trust the new certificate's authority");
	else if (it->plan.nsteps == 0)
		summary_add(summary, "Clients",
		    "stay connected; this command restarts nothing");
	else
		summary_add(summary, "Clients",
		    "reconnect at a restart, and then cannot log in without TLS; openGauss's JDBC driver needs sslmode=prefer");
	return true;
}

static bool
conclude(const struct tls_run *it, struct why *why)
{
	const struct tls_nodes *nodes = &it->nodes;
	int days = certificate_days_left(nodes->server);

	if (nodes->silent[0] != '\0')
		return why_fail(why,
		    "only the nodes that are on have the certificate: repeat this command when %s is back",
		    nodes->silent);
	if (days < 0)
		return why_fail(
		    why, "the certificate has expired or is not valid yet");
	if (it->plan.nnotes > 0)
		return why_fail(why,
		    "some rules still admit clients without TLS: %s",
		    it->plan.notes[0].text);
	if (nodes->voters[0] == '\0')
		output_line_format(stdout,
		    "All nodes have the certificate, which expires in %d days.",
		    days);
	else
		output_line_format(stdout,
		    "The certificate expires in %d days. All nodes have it except %s, where the user %s does not exist; run gaussha tls renew before the database runs there.",
		    days, nodes->voters, nodes->owner);
	if (!has_site_certificate(nodes))
		output_line_format(stdout,
		    "Clients verify it with a copy of " TLS_CLIENTS_FILE ".",
		    nodes->database);
	if (it->verb == TLS_INSTALL &&
	    (it->settings.lacks_settings || it->settings.lacks_restart))
		output_line_format(stdout,
		    "The servers do not use it yet: run gaussha tls on --db %s --apply",
		    nodes->database);
	return true;
}

static bool
act(void *state, const struct driver_step *step, struct why *why)
{
	struct tls_run *it = state;

	if (step->action == SPREAD)
		return spread(&it->nodes, why);
	return step->action == RUN_STEP
		   ? plan_apply_step(&it->plan, step->target - 1, why)
		   : conclude(it, why);
}

static bool
read_file(const char *path, char ret_text[FILE_MAX], struct why *why)
{
	ssize_t n = small_file_read(
	    path[0] == '/' ? "/" : ".", path, ret_text, FILE_MAX);

	return n >= 0 ||
	       why_fail(why, "cannot read %.300s: %s", path, strerror((int)-n));
}

static bool
import(struct tls_run *it, struct why *why)
{
	static char chain[FILE_MAX], key[FILE_MAX];

	return read_file(it->arguments->operands[1], chain, why) &&
	       read_file(it->arguments->operands[2], key, why) &&
	       authority_import(chain, key, it->imported, why);
}

int
command_tls(const struct arguments *arguments)
{
	static const struct driver_command command = { .name = "tls",
		.needs_root =
		    N_("this command changes all nodes: run it as root"),
		.advice = N_(INTERRUPT_REPEAT),
		.observe = observe,
		.decide = decide,
		.describe = describe,
		.act = act };
	const char *verb = arguments->operand;
	static struct tls_run run;
	struct why why;

	run.arguments = arguments;
	run.verb = strcmp(verb, "on") == 0      ? TLS_ON
		   : strcmp(verb, "renew") == 0 ? TLS_RENEW
						: TLS_INSTALL;
	if (!text_has_word("on renew install", verb))
		return output_usage_error(
		    "tls takes on, renew or install, not \"%.200s\"", verb);
	if (arguments->noperands != (run.verb == TLS_INSTALL ? 3 : 1))
		return output_usage_error(
		    "only tls install takes files: the certificate, and then its key");
	if (run.verb != TLS_RENEW &&
	    (arguments->vip[0] != '\0' || arguments->datadir[0] != '\0'))
		return output_usage_error(
		    "only tls renew takes --vip and --datadir");
	if (arguments->datadir[0] != '\0' && arguments->database[0] == '\0')
		return output_usage_error("tls takes --datadir only with --db");
	if (run.verb == TLS_INSTALL && !import(&run, &why))
		return output_failure(&why);
	return driver_run(&command, &run, arguments, arguments->apply);
}
