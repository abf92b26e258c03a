/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_status.c - gaussha status, history and metrics, which query the
 * keeper and print its reply.
 */
#include <errno.h>
#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "cli/admin/command_detach.h"
#include "cli/arguments.h"
#include "cli/check/check_facts.h"
#include "cli/check/disks.h"
#include "cli/cluster/corosync_settings.h"
#include "cli/cluster/inquiry.h"
#include "cli/cluster/selection.h"
#include "cli/cluster/status_lookup.h"
#include "cli/files.h"
#include "cli/items.h"
#include "cli/remote/unfinished.h"
#include "cli/settings/differences.h"
#include "cli/status/metrics_text.h"
#include "cli/status/status_table.h"
#include "cli/subcommand.h"
#include "cli/terminal/output.h"
#include "cli/terminal/table.h"
#include "cli/upgrade/upgrade_cluster.h"
#include "lib/file.h"

#define WATCH_MS     1000
#define PACEMAKER_MS 2000
#define CIB_MS       30000

#define NO_CLUSTER "this server belongs to no cluster"

/* Returns true if a node is not known to run its database. */
static bool
has_stopped_database(const struct keeper_status *status)
{
	EACH_ELEMENT (database, status->databases)
		EACH_ELEMENT (node, database->nodes)
			if (!status_lookup_runs(node))
				return true;
	return false;
}

/* Returns true if this node was removed from its cluster.  Its keeper keeps
 * running, and still reports the former cluster. */
static bool
has_left_cluster(const struct keeper_status *status)
{
	return corosync_file_is_missing() &&
	       (status->databases == NULL ||
		   status->databases->view.group == NULL);
}

/*
 * Makes the error in *why more specific, when the status of this database is
 * not available.
 */
static void
explain_failure(const char *database, struct why *why)
{
	if (corosync_file_is_missing())
		why_prefix(why, NO_CLUSTER);
	else if (selection_error(database) == SELECTION_ERROR_IS_NODE)
		why_set(why,
		    "%s is a node, not a database: run gaussha status, which shows all nodes",
		    database);
}

static bool
show_json(const char *database, struct why *why)
{
	struct keeper_status status;
	g_autofree char *copy = NULL;
	const char *text;

	if (!inquiry_text(REQUEST_STATUS, database, &text, why)) {
		explain_failure(database, why);
		return false;
	}
	copy = g_strdup(text);
	if (!keeper_status_parse(copy, &status, why)) {
		puts(copy);
		return true;
	}
	detach_print_status(copy, moment_in(PACEMAKER_MS));
	if (has_left_cluster(&status))
		output_line(stderr, "gaussha: " NO_CLUSTER);
	keeper_status_free(&status);
	return true;
}

/* Returns Pacemaker's configuration, or NULL if it has never answered.  It is
 * read again after CIB_MS. */
static const struct cib *
read_cib(void)
{
	static struct check_cluster cached, fresh;
	static struct moment until;

	if (moment_has_passed(until)) {
		check_observe_cluster_by(moment_in(PACEMAKER_MS), &fresh);
		if (fresh.is_there)
			cached = fresh;
		until = moment_in(CIB_MS);
	}
	return cached.is_there ? &cached.cib : NULL;
}

/* Prints the JSON, or the table with changes since *before marked, and replaces
 * *before with it. */
static bool
show(const struct arguments *arguments, struct keeper_status *before,
    struct table_layout *layout, struct why *why)
{
	if (arguments->json)
		return show_json(arguments->operand, why);

	const bool is_terminal = isatty(STDOUT_FILENO) == 1;
	static struct check_cluster cluster;
	char node[NODE_CONF_NAME_MAX];
	const struct status_options options = {
		.in_standby = cluster.in_standby,
		.in_color = output_wants_color(arguments->color, is_terminal,
		    getenv("NO_COLOR"), getenv("TERM")),
		.before = before->storage == NULL ? NULL : before,
		.is_terminal = is_terminal,
		.cib = is_terminal ? read_cib() : NULL,
		.layout = is_terminal ? layout : NULL,
		.find_differences = differences_find,
	};
	struct keeper_status status;
	bool ok = inquiry_status(arguments->operand, &status, why);

	cluster.in_standby[0] = '\0';
	if (ok && has_stopped_database(&status))
		check_observe_cluster_by(moment_in(PACEMAKER_MS), &cluster);
	/*
	 * Clear the screen only now, so that it does not stay empty while the
	 * keeper is slow to answer.
	 */
	if (arguments->watch && is_terminal)
		printf("\033[H\033[J%s", LOCAL_TIME(time(NULL), "%F %T"));
	if (arguments->watch)
		putchar('\n');
	if (!ok) {
		explain_failure(arguments->operand, why);
		return false;
	}
	if (has_left_cluster(&status))
		output_line(stdout, NO_CLUSTER
		    ": to join one, run gaussha prepare here, then gaussha add on one of its nodes");
	else
		status_table_print(&status, &options, stdout);
	for (const char *at = cluster.in_standby; items_next(&at, node);)
		output_line_format(stdout,
		    "%s is detached: gaussha attach %s brings it back", node,
		    node);
	disks_print(stdout);
	keeper_status_free(before);
	*before = status;
	return true;
}

/* Prints what only Pacemaker's configuration tells, or nothing if Pacemaker
 * does not answer in time. */
static void
print_configured(const struct keeper_status *status)
{
	const struct cib *cib = read_cib();

	if (cib == NULL)
		return;
	EACH_ELEMENT (database, status->databases)
		for (const struct cib_leftover *left = cib->leftovers;
		     left < cib->leftovers + cib->nleftovers; left++) {
			struct why what;

			if (!cib_names_database(
				cib, left->what, database->name))
				continue;
			decide_leftover_describe(left, &what);
			output_line_format(stdout,
			    "%.300s: run pcs resource clear %s", what.text,
			    left->what);
		}
	EACH_ELEMENT (database, status->databases)
		upgrade_cluster_print_status(cib, database->name, stdout);
	for (unsigned i = 0; i < cib->ndatabases; i++)
		if (cib->databases[i].is_disabled && !unfinished_has("restore"))
			output_line_format(stdout,
			    "%s was stopped on purpose: gaussha start %s starts it",
			    cib->databases[i].name, cib->databases[i].name);
}

/* Prints the error and any interrupted commands, which may be the reason why no
 * keeper answers. */
static int
fail_with_unfinished(const struct arguments *arguments, const struct why *why)
{
	int status = output_failure(why);

	if (!arguments->json)
		unfinished_print(stderr);
	return status;
}

int
command_status(const struct arguments *arguments)
{
	struct keeper_status shown = { 0 };
	struct table_layout layout = status_table_layout();
	struct why why;

	/* Continue after an error, since a keeper that restarts will answer
	 * again. */
	while (arguments->watch) {
		if (!show(arguments, &shown, &layout, &why))
			(void)output_failure(&why);
		if (fflush(stdout) != 0)
			return 1;
		g_usleep(WATCH_MS * 1000);
	}
	if (!show(arguments, &shown, NULL, &why))
		return fail_with_unfinished(arguments, &why);
	if (!arguments->json) {
		(void)fflush(stdout);
		print_configured(&shown);
		unfinished_print(stdout);
	}
	keeper_status_free(&shown);
	return 0;
}

int
command_history(const struct arguments *arguments)
{
	struct keeper_history history;
	const char *text;
	struct why why;

	if (!inquiry_text(REQUEST_HISTORY, arguments->operand, &text, &why))
		return fail_with_unfinished(arguments, &why);
	if (arguments->json) {
		puts(text);
		return 0;
	}
	if (!keeper_history_parse(text, &history, &why))
		return fail_with_unfinished(arguments, &why);
	status_table_print_history(&history, stdout);
	unfinished_print(stdout);
	keeper_history_free(&history);
	return 0;
}

/* Replaces the file atomically, so that a collector never reads a part of it.
 */
static bool
write_metrics(const char *path, const char *text, struct why *why)
{
	g_autofree char *temporary = g_strconcat(path, ".new", NULL);
	SCOPED_FD directory = file_open_directory(path);

	if (directory < 0 && errno == ELOOP)
		return why_fail(why,
		    "%s: a directory above it is a symbolic link that another user may have created: use the path without the link",
		    temporary);
	if (directory < 0)
		return why_fail(why, "%s: %s", temporary, strerror(errno));
	return file_replace(directory, file_basename(path),
		   file_basename(temporary), text, strlen(text), 0644) ||
	       why_fail(why, "%s: %s", path, strerror(errno));
}

/*
 * Writes the file of --output even if the keeper does not answer, because the
 * values in the previous file would otherwise look current.
 */
int
command_metrics(const struct arguments *arguments)
{
	struct keeper_status status;
	struct why why;
	bool ok = inquiry_status(arguments->operand, &status, &why);
	g_autofree char *text = NULL;

	if (ok && has_left_cluster(&status))
		status.databases = NULL;
	text = metrics_text(ok ? &status : NULL);
	if (ok)
		keeper_status_free(&status);
	if (arguments->output[0] != '\0')
		ok = write_metrics(arguments->output, text, &why) && ok;
	else if (ok)
		fputs(text, stdout);
	return ok ? 0 : output_failure(&why);
}
