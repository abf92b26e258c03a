/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/command_run.h"

#include <errno.h>
#include <spawn.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/cluster/selection.h"
#include "cli/cluster/status_lookup.h"
#include "cli/driver.h"
#include "cli/subcommand.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "cli/terminal/result.h"
#include "cpg/partition.h"
#include "lib/why.h"

static bool
is_better(const struct run_node *node, const struct run_node *best)
{
	if (best == NULL || node->is_spare != best->is_spare)
		return best == NULL || node->is_spare;
	return node->id < best->id;
}

int64_t
decide_run(enum run_role role, const struct run_node nodes[], size_t n)
{
	const struct run_node *standby = NULL, *primary = NULL;

	for (size_t i = 0; i < n; i++) {
		if (nodes[i].is_primary)
			primary = &nodes[i];
		if (nodes[i].is_standby && is_better(&nodes[i], standby))
			standby = &nodes[i];
	}
	if (role == RUN_PRIMARY || (role == RUN_ANY && standby == NULL))
		return primary == NULL ? -1 : primary->id;
	return standby == NULL ? -1 : standby->id;
}

#define POLL_MS 500

static enum run_role
role_of(const char *name)
{
	if (strcmp(name, "primary") == 0)
		return RUN_PRIMARY;
	return strcmp(name, "standby") == 0 ? RUN_STANDBY : RUN_ANY;
}

struct run_node
command_run_node_of(const struct status_node *node)
{
	bool answers = status_lookup_is_online(node) &&
		       status_lookup_answers(node) && !node->inconsistent;
	bool is_primary = status_lookup_is_primary(node);

	return (struct run_node){
		.id = node->id,
		.is_primary = answers && is_primary && node->leased,
		.is_standby = answers && !is_primary && node->receiving,
		.is_spare = node->never_promoted || node->promoted_last,
	};
}

int
command_run_is_here(
    const struct selection *selection, enum run_role role, struct why *why)
{
	struct run_node nodes[PARTITION_NODES_MAX];
	const struct status_node *node = selection->database->nodes;
	size_t n = 0;
	int64_t id;
	char buf[32];

	if (!selection->database->view.active) {
		why_set(why, "this node is not connected to a majority");
		return -1;
	}
	for (; node != NULL && n < PARTITION_NODES_MAX; node = node->next)
		nodes[n++] = command_run_node_of(node);
	if (decide_run(RUN_PRIMARY, nodes, n) < 0) {
		why_set(why, "%s has no primary", selection->name);
		return -1;
	}
	id = decide_run(role, nodes, n);
	if (id < 0) {
		why_set(why, "%s has no standby that streams", selection->name);
		return -1;
	}
	why_set(why,
	    "the command was not run here: %s is the node that runs it",
	    status_lookup_name(
		status_lookup_node_by_id(selection->database, id), buf));
	return id == selection->status.node;
}

/*
 * Calls command_run_is_here() until some node has the requested role, which may
 * take until a failover has ended.
 */
static int
await_role(const struct arguments *arguments, struct why *why)
{
	const struct moment deadline =
	    driver_deadline((int64_t)arguments->timeout_s * 1000);
	struct selection selection;
	int here = -1;

	progress_begin("waiting for a node with the role %s", arguments->on);
	while (selection_open(arguments->database, &selection, why)) {
		here = command_run_is_here(
		    &selection, role_of(arguments->on), why);
		selection_close(&selection);
		if (here >= 0 || !driver_again(deadline, POLL_MS))
			break;
	}
	progress_end();
	return here;
}

/* With --json this process must outlive the command.  Returns its exit status
 * as a shell does, or -1 with errno set. */
static int
run_as_child(char *const argv[])
{
	pid_t pid;
	int status;

	errno = posix_spawnp(&pid, argv[0], NULL, NULL, argv, environ);
	result_set_changed(errno == 0);
	if (errno != 0 || waitpid(pid, &status, 0) < 0)
		return -1;
	return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

int
command_run(const struct arguments *arguments)
{
	struct why why;
	const int here = await_role(arguments, &why);
	int error, status;

	if (here < 0)
		return output_failure(&why);
	/* Explain the skipped command only on a terminal, because cron would
	 * mail any output. */
	if (here == 0 && isatty(STDERR_FILENO))
		output_line_format(stderr, "gaussha: %s", why.text);
	if (here == 0)
		return 0;
	status = arguments->json
		     ? run_as_child(arguments->command)
		     : execvp(arguments->command[0], arguments->command);
	if (status >= 0)
		return status;
	error = errno;
	why_set(&why, "%s: %s", arguments->command[0], strerror(error));
	(void)output_failure(&why);
	return error == ENOENT ? 127 : 126;
}
