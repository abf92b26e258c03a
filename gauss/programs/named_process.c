/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/named_process.h"

#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "gauss/files/small_file.h"
#include "gauss/programs/proc_stat.h"
#include "lib/account.h"

#define LETTERS_MAX 15
#define STATUS_MAX  1024 /* the users are at its beginning */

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

/* Any user can run such a program by a link of any name, and some programs then
 * become root's altogether. Returns false if that cannot be read. */
static bool
is_set_user_id(pid_t pid)
{
	char link[32];
	struct stat st;

	snprintf(link, sizeof(link), "/proc/%d/exe", (int)pid);
	return stat(link, &st) == 0 && (st.st_mode & S_ISUID) != 0;
}

pid_t
named_process_daemon(
    const char *command, const char *user, double *ret_started_s)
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
named_process_runs(const char *command, const char *user)
{
	return named_process_daemon(command, user, NULL) != 0;
}
