/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/tool_sockets.h"

#include <errno.h>
#include <limits.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "lib/account.h"
#include "lib/socket_holder.h"
#include "lib/why.h"

#define SOCKETS_MAX 6

static const char *const corosyncs[SOCKETS_MAX] = { "cfg", "cmap", "cpg",
	"quorum", "votequorum" };
static const char *const pacemakers[SOCKETS_MAX] = { "attrd", "cib_ro",
	"cib_rw", "crmd", "pacemakerd", "stonith-ng" };
static const char *const attribute_managers[SOCKETS_MAX] = { "attrd" };

/* The first match counts. */
static const struct tool {
	const char *prefix;
	const char *const *sockets;
} tools[] = {
	{ "corosync-", corosyncs },
	{ "attrd_updater", attribute_managers },
	{ "cibadmin", pacemakers },
	{ "crm", pacemakers },
	{ "stonith_admin", pacemakers },
};

/* Some of Pacemaker's daemons run as this user, who may change the whole
 * cluster. */
static bool
is_pacemakers(const struct socket_holder *holder)
{
	struct account account;

	return account_find_named("hacluster", &account) &&
	       account.uid == holder->uid;
}

/* Free names are not safe: the tool connects later, and another user can have
 * taken one by then. But some daemons may be about to start. */
static bool
are_safe(const char *const *sockets, struct why *why)
{
	bool is_running = false;

	for (size_t i = 0; i < SOCKETS_MAX && sockets[i] != NULL; i++) {
		struct socket_holder holder;
		int error = socket_holder_find(sockets[i], &holder);

		if (error == 0 && (socket_holder_is_trusted(&holder) ||
				      is_pacemakers(&holder))) {
			is_running = true;
			continue;
		}
		if (error == -ECONNREFUSED)
			continue;
		why_set(why,
		    "the process that has the name of the cluster's socket %s "
		    "is another user's or accepts no connections: \"ss -xap\" "
		    "shows it",
		    sockets[i]);
		return false;
	}
	if (!is_running)
		why_set(why, "%s",
		    sockets == corosyncs ? "corosync does not run"
					 : TOOL_SOCKETS_STOPPED);
	return is_running;
}

static const struct tool *
find_tool(const char *word)
{
	for (size_t i = 0; i < sizeof(tools) / sizeof(tools[0]); i++)
		if (strncmp(word, tools[i].prefix, strlen(tools[i].prefix)) ==
		    0)
			return &tools[i];
	return NULL;
}

/* Returns true if PATH leads to the system's program of this name, and not to
 * a replacement, which is none of Pacemaker's. */
static bool
is_system_program(const char *program)
{
	const char *directories = getenv("PATH");
	char path[PATH_MAX];

	while (directories != NULL && *directories != '\0') {
		int n = (int)strcspn(directories, ":");

		snprintf(
		    path, sizeof(path), "%.*s/%s", n, directories, program);
		if (access(path, X_OK) == 0)
			return strncmp(path, "/usr/", 5) == 0 ||
			       strncmp(path, "/sbin/", 6) == 0;
		directories += n + (directories[n] == ':');
	}
	return true;
}

bool
tool_sockets_are_safe(const char *const argv[], struct why *why)
{
	static const char *const idly[] = { "chrt", "--idle", "0" };
	const struct tool *tool;
	size_t i = 0;

	while (i < 3 && argv[i] != NULL && strcmp(argv[i], idly[i]) == 0)
		i++;
	tool = argv[i] == NULL ? NULL : find_tool(argv[i]);
	return tool == NULL || !is_system_program(argv[i]) ||
	       (argv[i + 1] != NULL && strcmp(argv[i + 1], "--version") == 0) ||
	       are_safe(tool->sockets, why);
}
