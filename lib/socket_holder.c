/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/socket_holder.h"

#include <errno.h>
#include <limits.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/un.h>
#include <unistd.h>

#include "lib/account.h"
#include "lib/why.h"

/* If this file exists, libqb creates its sockets in a directory of root instead
 * of using abstract ones. */
#define FILE_SOCKETS "/etc/libqb/force-filesystem-sockets"
/* How long connect() waits if the queue of the listening process is full. */
#define CONNECT_US 500000

static int
connect_to(int fd, const char *name)
{
	struct timeval timeout = { .tv_usec = CONNECT_US };
	struct sockaddr_un address = { .sun_family = AF_UNIX };

	/* As in libqb, the zeros behind the name are part of the socket's
	 * address. */
	snprintf(
	    address.sun_path + 1, sizeof(address.sun_path) - 1, "%s", name);
	if (setsockopt(
		fd, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof(timeout)) != 0 ||
	    connect(fd, (struct sockaddr *)&address, sizeof(address)) != 0)
		return -errno;
	return 0;
}

int
socket_holder_of(int fd, struct socket_holder *ret_holder)
{
	struct ucred peer;
	socklen_t size = sizeof(peer);

	if (getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &size) != 0)
		return -errno;
	*ret_holder =
	    (struct socket_holder){ .pid = peer.pid, .uid = peer.uid };
	return 0;
}

int
socket_holder_find(const char *name, struct socket_holder *ret_holder)
{
	int fd, error;

	*ret_holder = (struct socket_holder){ .uid = 0 };
	if (access(FILE_SOCKETS, F_OK) == 0)
		return 0;
	fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	if (fd < 0)
		return -errno;
	error = connect_to(fd, name);
	if (error == 0)
		error = socket_holder_of(fd, ret_holder);
	close(fd);
	return error;
}

bool
socket_holder_is_trusted(const struct socket_holder *holder)
{
	return holder->uid == 0 || holder->uid == getuid();
}

#define SOCKETS_MAX 6

static const char *const corosyncs[SOCKETS_MAX] = { "cfg", "cmap", "cpg",
	"quorum", "votequorum" };
static const char *const pacemakers[SOCKETS_MAX] = { "attrd", "cib_ro",
	"cib_rw", "crmd", "pacemakerd", "stonith-ng" };
static const char *const attribute_managers[SOCKETS_MAX] = { "attrd" };

/*
 * The cluster's tools, by the beginning of their names, and the sockets to
 * which they connect. The first match applies.
 */
static const struct socket_tool {
	const char *prefix;
	const char *const *sockets;
} tools[] = {
	{ "corosync-", corosyncs },
	{ "attrd_updater", attribute_managers },
	{ "cibadmin", pacemakers },
	{ "crm", pacemakers },
	{ "stonith_admin", pacemakers },
};

/*
 * Returns true for a process of the user hacluster. Some of Pacemaker's daemons
 * run as that user, who may change the whole cluster anyway.
 */
static bool
is_pacemakers(const struct socket_holder *holder)
{
	struct account account;

	return account_find_named("hacluster", &account) &&
	       account.uid == holder->uid;
}

/*
 * Returns true if a trusted process has bound at least one of the socket names,
 * and no untrusted process has bound any. An unbound name is a risk, because
 * another user could bind it before the tool connects. It is accepted if
 * another name is bound, because its daemon may be about to start.
 */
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
		return why_fail(why,
		    "the process that has the name of the cluster's socket %s "
		    "is another user's or accepts no connections: \"ss -xap\" "
		    "shows it",
		    sockets[i]);
	}
	return is_running ||
	       why_fail_as(why, WHY_STOPPED, "%s",
		   sockets == corosyncs ? _("corosync does not run")
					: _("pacemaker does not run"));
}

static const struct socket_tool *
find_tool(const char *word)
{
	for (size_t i = 0; i < sizeof(tools) / sizeof(tools[0]); i++)
		if (strncmp(word, tools[i].prefix, strlen(tools[i].prefix)) ==
		    0)
			return &tools[i];
	return NULL;
}

/* Returns true if PATH leads to the system's program of this name. A
 * replacement elsewhere is not Pacemaker's, and needs no check. */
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
socket_holders_are_safe(const char *const argv[], struct why *why)
{
	static const char *const idly[] = { "chrt", "--idle", "0" };
	const struct socket_tool *tool;
	size_t i = 0;

	while (i < 3 && argv[i] != NULL && strcmp(argv[i], idly[i]) == 0)
		i++;
	tool = argv[i] == NULL ? NULL : find_tool(argv[i]);
	return tool == NULL || !is_system_program(argv[i]) ||
	       (argv[i + 1] != NULL && strcmp(argv[i + 1], "--version") == 0) ||
	       are_safe(tool->sockets, why);
}
