/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/adopt_server.h"

#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/setup/decide_server.h"
#include "cli/setup/import_here.h"
#include "cli/setup/usual_owner.h"
#include "gauss/files/owner_file.h"
#include "gauss/files/pid_file.h"
#include "gauss/files/small_file.h"
#include "gauss/instance.h"
#include "gauss/owner_find.h"
#include "gauss/programs/process.h"
#include "lib/why.h"

#define ENVIRONMENT_MAX 65536

static bool
read_link(pid_t pid, const char *what, char ret_path[PATH_MAX])
{
	char link[64];
	ssize_t n;

	snprintf(link, sizeof(link), "/proc/%d/%s", (int)pid, what);
	n = readlink(link, ret_path, PATH_MAX - 1);
	if (n <= 0)
		return false;
	ret_path[n] = '\0';
	return ret_path[0] == '/';
}

/* Reads GAUSSHOME from the environment of the process. */
static void
read_gausshome(pid_t pid, char ret_gausshome[PATH_MAX])
{
	static const char name[] = "GAUSSHOME=";
	static char text[ENVIRONMENT_MAX];
	char directory[32];
	ssize_t n;

	ret_gausshome[0] = '\0';
	snprintf(directory, sizeof(directory), "/proc/%d", (int)pid);
	n = small_file_read(directory, "environ", text, sizeof(text));
	for (const char *at = text; n > 0 && at < text + n;
	     at += strlen(at) + 1)
		if (strncmp(at, name, strlen(name)) == 0 &&
		    strlen(at) < PATH_MAX)
			strcpy(ret_gausshome, at + strlen(name));
}

static void
name_owner(uid_t uid, char ret_name[ACCOUNT_NAME_MAX])
{
	struct account account;

	if (account_find(uid, &account))
		memcpy(ret_name, account.name, ACCOUNT_NAME_MAX);
	else
		snprintf(ret_name, ACCOUNT_NAME_MAX, "%u", (unsigned)uid);
}

/* Returns true if the process is an openGauss server.  A server works in a data
 * directory, and postmaster.pid there has its process id.  gaussdb.state
 * distinguishes openGauss from PostgreSQL. */
static bool
is_server(pid_t pid, struct adopt_server *ret_server)
{
	const char *own_home = getenv("GAUSSHOME");
	static struct instance owner;
	struct pid_file file;

	if (!read_link(pid, "cwd", ret_server->datadir) ||
	    !owner_find(ret_server->datadir, &owner) ||
	    !pid_file_read(&owner, &file) || file.pid != pid ||
	    !owner_file_exists(&owner, "gaussdb.state"))
		return false;
	ret_server->pid = pid;
	name_owner(owner.uid, ret_server->owner);
	/* Another user's process may have the id in a stale postmaster.pid. */
	ret_server->gausshome[0] = '\0';
	if (process_is_of(&owner, pid))
		read_gausshome(pid, ret_server->gausshome);
	if (ret_server->gausshome[0] == '\0' && own_home != NULL &&
	    own_home[0] == '/')
		snprintf(ret_server->gausshome, PATH_MAX, "%s", own_home);
	return true;
}

static bool
runs_in(const struct adopt_server *server, const char *datadir)
{
	char resolved[PATH_MAX];

	return realpath(datadir, resolved) != NULL &&
	       strcmp(resolved, server->datadir) == 0;
}

unsigned
adopt_server_find(const char *datadir, struct adopt_server *ret_servers)
{
	DIR *proc = opendir("/proc");
	const struct dirent *entry;
	unsigned n = 0;

	if (proc == NULL)
		return 0;
	while (n < ADOPT_SERVERS_MAX && (entry = readdir(proc)) != NULL) {
		long pid = strtol(entry->d_name, NULL, 10);

		if (pid > 0 && is_server((pid_t)pid, &ret_servers[n]) &&
		    (datadir[0] == '\0' || runs_in(&ret_servers[n], datadir)))
			n++;
	}
	closedir(proc);
	return n;
}

static void
list_datadirs(const struct adopt_server *servers, unsigned n, struct why *why)
{
	char text[WHY_MAX] = "";
	size_t used = 0;

	for (unsigned i = 0; i < n && used < sizeof(text); i++)
		used += (size_t)snprintf(text + used, sizeof(text) - used,
		    "%s%s of %s", i == 0 ? "" : ", ", servers[i].datadir,
		    servers[i].owner);
	why_set(why, "%.400s", text);
}

static const struct adopt_server *
find_usual(const struct adopt_server *servers, unsigned n)
{
	static struct import_here here;
	struct adopt_server stranger;
	char owner[ACCOUNT_NAME_MAX];

	import_here_look("", &here);
	usual_owner(here.gausshome, owner);
	return decide_server(servers, n, owner, &stranger);
}

bool
adopt_server_choose(
    const char *datadir, struct adopt_server *ret_server, struct why *why)
{
	static struct adopt_server servers[ADOPT_SERVERS_MAX];
	unsigned n = adopt_server_find(datadir, servers);
	const struct adopt_server *chosen =
	    datadir[0] == '\0' ? find_usual(servers, n) : servers;

	if (n > 0 && chosen != NULL) {
		*ret_server = *chosen;
		return true;
	}
	n = adopt_server_find("", servers);
	if (n == 0) {
		why_set(why,
		    "no openGauss server runs here: run gaussha adopt on the primary's node");
		return false;
	}
	list_datadirs(servers, n, why);
	why_prefix(why,
	    datadir[0] == '\0'
		? "type the data directory of the database; these are in use"
		: "no server runs in %s, but in",
	    datadir);
	return false;
}
