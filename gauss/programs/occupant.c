/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/occupant.h"

#include <dirent.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "gauss/files/pid_file.h"
#include "gauss/files/small_file.h"
#include "gauss/instance.h"
#include "gauss/owner_find.h"
#include "gauss/programs/proc_stat.h"
#include "gauss/programs/server_environment.h"

static bool
works_in(pid_t pid, const char *datadir)
{
	char path[32], cwd[PATH_MAX];
	ssize_t n;

	snprintf(path, sizeof(path), "/proc/%d/cwd", (int)pid);
	n = readlink(path, cwd, sizeof(cwd) - 1);
	if (n < 0)
		return false;
	cwd[n] = '\0';
	return strcmp(cwd, datadir) == 0;
}

/* Reads the effective user or group id, the second of the four numbers in the
 * line. */
static bool
read_id(const char *status, const char *key, unsigned *ret_id)
{
	const char *line = strstr(status, key);

	return line != NULL &&
	       sscanf(line + strlen(key), "%*u %u", ret_id) == 1;
}

static bool
look_at(
    pid_t pid, const char *datadir, uid_t wanted, struct occupant *ret_occupant)
{
	char directory[32], status[8192];
	unsigned uid, gid;

	snprintf(directory, sizeof(directory), "/proc/%d", (int)pid);
	if (!works_in(pid, datadir) ||
	    small_file_read(directory, "status", status, sizeof(status)) < 0 ||
	    !read_id(status, "\nUid:", &uid) ||
	    !read_id(status, "\nGid:", &gid) || uid == 0 ||
	    (wanted != 0 && wanted != uid))
		return false;
	*ret_occupant = (struct occupant){ .pid = pid, .uid = uid, .gid = gid };
	if (!server_environment_get(
		pid, "USER", ret_occupant->user, sizeof(ret_occupant->user)))
		(void)server_environment_get(pid, "LOGNAME", ret_occupant->user,
		    sizeof(ret_occupant->user));
	return true;
}

static bool
has_terminal(pid_t pid)
{
	struct proc_stat stat;

	return proc_stat_read(pid, &stat) && stat.terminal != 0;
}

bool
occupant_find(const char *datadir, uid_t uid, struct occupant *ret_occupant)
{
	static struct instance owner;
	const struct dirent *entry;
	struct pid_file file;
	bool found = false;
	DIR *proc;

	if (owner_find(datadir, &owner) && pid_file_read(&owner, &file) &&
	    look_at(file.pid, datadir, uid, ret_occupant))
		return true;
	proc = opendir("/proc");
	while (proc != NULL && !found && (entry = readdir(proc)) != NULL) {
		pid_t pid = (pid_t)strtol(entry->d_name, NULL, 10);

		found = pid > 0 && look_at(pid, datadir, uid, ret_occupant) &&
			!has_terminal(pid);
	}
	if (proc != NULL)
		closedir(proc);
	return found;
}
