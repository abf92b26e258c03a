/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/check/check_facts.h"
#include "cli/check/check_result.h"
#include "cli/check/disks.h"
#include "cli/config/set_record.h"
#include "cli/driver.h"
#include "cli/remote/remote.h"
#include "cli/remote/remote_commands.h"
#include "cli/remote/unfinished.h"
#include "cli/subcommand.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "cli/upgrade/upgrade_check.h"
#include "lib/array.h"

void
decide_check(const struct check_facts *facts, struct findings *ret_findings)
{
	ret_findings->n = 0;
	decide_check_programs(facts, ret_findings);
	decide_check_host(facts, ret_findings);
	decide_check_boot(facts, ret_findings);
	decide_check_corosync(facts, ret_findings);
	decide_check_cluster(facts, ret_findings);
	decide_check_keeper(facts, ret_findings);
	for (unsigned i = 0; i < facts->cluster.cib.ndatabases; i++)
		decide_check_database(facts, i, ret_findings);
	decide_check_refusal(facts, ret_findings);
	decide_check_wal(facts, ret_findings);
	for (unsigned i = 0; i < facts->cluster.cib.ndatabases; i++)
		decide_check_watchdog(facts, i, ret_findings);
}

/*
 * Starts the check on the other nodes. Connects to Corosync only if Corosync
 * has just answered a query, because connecting to a hung Corosync would block.
 */
static void
start_other_nodes(const struct check_corosync *corosync, bool is_local,
    struct remote_nodes *nodes)
{
	static struct settings settings;

	(void)settings_read(&settings);
	if (corosync->runs)
		remote_list(&settings, nodes);
	else
		remote_list_as(&settings, 0, nodes);
	if (is_local || corosync->nnodes < 2)
		nodes->n = 0;
	EACH_OF (node, nodes->others, nodes->n) {
		if (!corosync->runs) {
			node->state = REMOTE_NOT_SENT;
			why_set(&node->why,
			    "corosync does not answer on this node");
			continue;
		}
		progress_begin("waiting for the keeper of %s", node->name);
		remote_send(node, &check_command, NULL);
		progress_end();
	}
}

/* Checks this node, and prints the passed checks as soon as their facts are
 * known.  Finding the problems needs all facts, so decide_check() finally
 * evaluates everything again. */
static void
check_this_node(const char *name, struct check_facts *facts,
    struct findings_display *display, struct findings *findings)
{
	struct why why;

	progress_update("checking this server", 0);
	check_observe_host(&facts->host);
	decide_check_programs(facts, findings);
	check_print_passed(display, findings);

	progress_update("checking Pacemaker", 0);
	if (strcmp(facts->corosync.device, "gateway") == 0)
		check_observe_gateway(&facts->gateway);
	check_observe_cluster(&facts->cluster);
	check_observe_vips(&facts->cluster);
	check_observe_detached(name, &facts->cluster);
	decide_check_corosync(facts, findings);
	decide_check_cluster(facts, findings);
	check_print_passed(display, findings);

	progress_update("checking the keeper and the database", 0);
	check_observe_keeper(&facts->keeper);
	for (unsigned i = 0; i < facts->cluster.cib.ndatabases; i++) {
		check_observe_database(&facts->cluster.cib.databases[i],
		    &facts->corosync, &facts->databases[i]);
		if (facts->cluster.cib.databases[i].is_disabled)
			facts->keeper.is_restore_open =
			    unfinished_has("restore");
	}
	check_observe_watchdogs(facts);
	if (facts->cluster.is_there &&
	    !check_observe_timeouts(
		&facts->cluster.cib, &facts->timeouts, &why) &&
	    check_corosync_times(&facts->corosync).tolerance_s != 0)
		facts->timeouts_error = why;
	decide_check(facts, findings);
	disks_check(findings);
	unfinished_check(findings);
	set_record_check(&facts->cluster.cib, findings);
	upgrade_check(&facts->cluster.cib, findings);
	check_print_passed(display, findings);
}

/* Checks all nodes.  The others run their checks in parallel with this
 * one's. */
static void
check_nodes(bool is_local, struct findings_display *display,
    struct check_result *ret_result)
{
	static struct check_facts facts;
	static struct findings own;
	static struct remote_nodes nodes;

	progress_begin("checking Corosync");
	check_observe_corosync(&facts.corosync);
	start_other_nodes(&facts.corosync, is_local, &nodes);
	check_this_node(nodes.self.name, &facts, display, &own);
	progress_end();
	check_result_init(ret_result, nodes.self.name, &own);
	EACH_OF (other, nodes.others, nodes.n) {
		progress_begin("waiting for the check of %s", other->name);
		if (other->sent != NULL)
			(void)remote_receive(other);
		progress_end();
		check_result_add(ret_result, other);
	}
	check_result_finish(ret_result);
	if (facts.cluster.is_there)
		check_result_accept(ret_result, &facts.cluster.cib);
}

static bool
serve_check(const void *arguments, struct json *data, struct why *why)
{
	static struct findings_display display;
	static struct check_result result;

	(void)arguments, (void)data, (void)why;
	display.out = stdout;
	check_nodes(true, &display, &result);
	puts(check_result_json(&result));
	return true;
}

const struct envelope_command check_command = {
	.name = "check",
	.timeout_s = 120,
	.serve = serve_check,
};

int
command_check(const struct arguments *arguments)
{
	static struct findings_display display;
	static struct check_result result;
	unsigned nfailed;
	struct why why;

	if (!driver_require_root(
		_("check reads the database's files and queries the keeper: run it as root"),
		&why))
		return output_failure(&why);
	display.out = stdout;
	display.is_terminal = !arguments->json && isatty(STDOUT_FILENO) == 1;
	display.has_color = output_wants_color(arguments->color,
	    display.is_terminal, getenv("NO_COLOR"), getenv("TERM"));
	check_nodes(arguments->local, &display, &result);
	if (arguments->json)
		puts(check_result_json(&result));
	else
		check_result_print(&display, &result);
	nfailed = findings_count(&result.findings, SEVERITY_FAULT);
	if (arguments->strict)
		nfailed += findings_count(&result.findings, SEVERITY_WARNING);
	return nfailed == 0 ? 0 : 1;
}
