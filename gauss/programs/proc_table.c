/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/proc_table.h"

#include <dirent.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/files/server_files.h"
#include "gauss/files/small_file.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/programs/server_environment.h"
#include "lib/account.h"

/*
 * The second field is the name, which may contain any byte, so parsing
 * continues after the last ')'. Of the fields from the state on, the parent
 * is the second, the terminal the fifth, the flags the seventh, the number of
 * threads the eighteenth and the start time the twentieth.
 */
bool
proc_stat_parse(const char *text, struct proc_stat *ret_stat)
{
	const char *open_at = strchr(text, '('), *close_at = strrchr(text, ')');
	unsigned long long ticks;

	if (open_at == NULL || close_at == NULL ||
	    sscanf(close_at,
		") %c %d %*d %*d %d %*d %u %*u %*u %*u %*u %*u %*u %*d "
		"%*d %*d %*d %d %*d %llu",
		&ret_stat->state, &ret_stat->parent, &ret_stat->terminal,
		&ret_stat->flags, &ret_stat->nthreads, &ticks) != 6)
		return false;
	snprintf(ret_stat->name, sizeof(ret_stat->name), "%.*s",
	    (int)(close_at - open_at - 1), open_at + 1);
	ret_stat->began_ticks = ticks;
	ret_stat->began.ms =
	    (int64_t)(ticks * 1000 / (unsigned long long)sysconf(_SC_CLK_TCK));
	return true;
}

bool
proc_stat_read(pid_t pid, struct proc_stat *ret_stat)
{
	char directory[48], text[1024];

	/* For the process's own file the kernel would visit every thread. */
	snprintf(directory, sizeof(directory), "/proc/%d/task/%d", (int)pid,
	    (int)pid);
	return small_file_read(directory, "stat", text, sizeof(text)) >= 0 &&
	       proc_stat_parse(text, ret_stat);
}

void
proc_group_each(
    pid_t group, void (*each)(pid_t pid, void *context), void *context)
{
	DIR *proc = opendir("/proc");
	const struct dirent *entry;

	if (proc == NULL)
		return;
	while ((entry = readdir(proc)) != NULL) {
		pid_t pid = (pid_t)strtol(entry->d_name, NULL, 10);

		if (pid > 0 && getpgid(pid) == group)
			each(pid, context);
	}
	closedir(proc);
}

static void
add_activity(pid_t pid, void *context)
{
	struct proc_activity *activity = context;
	unsigned long long nread, nwritten;
	char directory[32], text[512];
	struct proc_stat stat;

	snprintf(directory, sizeof(directory), "/proc/%d", (int)pid);
	if (small_file_read(directory, "io", text, sizeof(text)) > 0 &&
	    sscanf(text, "rchar: %llu wchar: %llu", &nread, &nwritten) == 2)
		activity->bytes += nread + nwritten;
	activity->awaits_disk |=
	    proc_stat_read(pid, &stat) && stat.state == 'D';
}

struct proc_activity
proc_group_activity(pid_t group)
{
	struct proc_activity activity = { 0 };

	proc_group_each(group, add_activity, &activity);
	return activity;
}

unsigned long
proc_present_sleep(pid_t thread)
{
	static const char key[] = "\nvoluntary_ctxt_switches:";
	char directory[32], text[8192];
	const char *line;

	snprintf(directory, sizeof(directory), "/proc/%d", (int)thread);
	if (small_file_read(directory, "status", text, sizeof(text)) < 0 ||
	    strstr(text, "\nState:\tS") == NULL)
		return 0;
	line = strstr(text, key);
	return 1 + (line == NULL ? 0 : strtoul(line + strlen(key), NULL, 10));
}

#define LETTERS_MAX 15
/* Bytes to read of /proc/PID/status. The Uid line is near its beginning. */
#define STATUS_MAX 1024

/* Returns true if the process belongs to root or to this user. Checks the real
 * user, because the effective one is root for a set-user-ID program. */
static bool
has_user(pid_t pid, const char *user)
{
	char directory[32], text[STATUS_MAX];
	struct account account;
	const char *line;
	unsigned uid;

	snprintf(directory, sizeof(directory), "/proc/%d", (int)pid);
	if (small_file_read_head(directory, "status", text, sizeof(text)) < 0)
		return false;
	line = strstr(text, "\nUid:");
	if (line == NULL || sscanf(line, "\nUid: %u", &uid) != 1)
		return false;
	return uid == 0 ||
	       (user != NULL && account_find_named(user, &account) &&
		   uid == account.uid);
}

/* Returns true if the process runs a set-user-ID program; false also if that is
 * unknown. Any user can run such a program under any name, by a link, and some
 * of them also make root their real user. */
static bool
is_set_user_id(pid_t pid)
{
	char link[32];
	struct stat st;

	snprintf(link, sizeof(link), "/proc/%d/exe", (int)pid);
	return stat(link, &st) == 0 && (st.st_mode & S_ISUID) != 0;
}

pid_t
proc_find_daemon(const char *command, const char *user, double *ret_started_s)
{
	DIR *proc = opendir("/proc");
	const struct dirent *entry;
	struct proc_stat stat = { .terminal = 0 };
	pid_t found = 0;

	if (proc == NULL)
		return 0;
	while (found == 0 && (entry = readdir(proc)) != NULL) {
		pid_t pid = (pid_t)strtol(entry->d_name, NULL, 10);

		if (pid > 0 && proc_stat_read(pid, &stat) &&
		    strncmp(stat.name, command, LETTERS_MAX) == 0 &&
		    stat.state != 'Z' && has_user(pid, user) &&
		    !is_set_user_id(pid))
			found = pid;
	}
	closedir(proc);
	if (ret_started_s != NULL)
		*ret_started_s = (double)stat.began.ms / 1000;
	return found;
}

bool
proc_daemon_runs(const char *command, const char *user)
{
	return proc_find_daemon(command, user, NULL) != 0;
}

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
read_occupant(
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
proc_find_occupant(
    const char *datadir, uid_t uid, struct occupant *ret_occupant)
{
	static struct instance owner;
	const struct dirent *entry;
	struct pid_file file;
	bool found = false;
	DIR *proc;

	if (owner_find(datadir, &owner) &&
	    server_pid_file_read(&owner, &file) &&
	    read_occupant(file.pid, datadir, uid, ret_occupant))
		return true;
	proc = opendir("/proc");
	while (proc != NULL && !found && (entry = readdir(proc)) != NULL) {
		pid_t pid = (pid_t)strtol(entry->d_name, NULL, 10);

		found = pid > 0 &&
			read_occupant(pid, datadir, uid, ret_occupant) &&
			!has_terminal(pid);
	}
	if (proc != NULL)
		closedir(proc);
	return found;
}
