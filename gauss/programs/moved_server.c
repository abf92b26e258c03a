/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/moved_server.h"

#include <dirent.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/files/last_run.h"
#include "gauss/files/small_file.h"

#define CMDLINE_MAX 8192

static bool
has_word(const char *words, ssize_t n, const char *word)
{
	for (const char *p = words; p < words + n; p += strlen(p) + 1)
		if (strcmp(p, word) == 0)
			return true;
	return false;
}

/* Matches "gaussdb -D DATADIR ...", or MogDB's "mogdb". */
static bool
was_started_there(const char *proc, const struct last_run *last)
{
	char words[CMDLINE_MAX];
	ssize_t n = small_file_read(proc, "cmdline", words, sizeof(words));
	const char *name = n <= 0 ? NULL : strrchr(words, '/');

	if (n <= 0)
		return false;
	name = name == NULL ? words : name + 1;
	return (strcmp(name, "gaussdb") == 0 || strcmp(name, "mogdb") == 0) &&
	       (has_word(words, n, last->directory) ||
		   has_word(words, n, last->datadir));
}

static bool
works_elsewhere(
    const char *proc, const struct last_run *last, char ret_directory[PATH_MAX])
{
	char path[64];
	struct stat st;
	ssize_t n;

	snprintf(path, sizeof(path), "%s/cwd", proc);
	n = readlink(path, ret_directory, PATH_MAX - 1);
	if (n < 0)
		return false;
	ret_directory[n] = '\0';
	return strcmp(ret_directory, last->directory) != 0 &&
	       stat(path, &st) == 0 && st.st_nlink > 0;
}

pid_t
moved_server_find(const struct last_run *last, char ret_directory[PATH_MAX])
{
	DIR *dir = opendir("/proc");
	const struct dirent *entry;
	pid_t found = 0;

	while (dir != NULL && found == 0 && (entry = readdir(dir)) != NULL) {
		long pid = strtol(entry->d_name, NULL, 10);
		char proc[32];
		struct stat st;

		snprintf(proc, sizeof(proc), "/proc/%ld", pid);
		if (pid > 0 && stat(proc, &st) == 0 && st.st_uid == last->uid &&
		    was_started_there(proc, last) &&
		    works_elsewhere(proc, last, ret_directory))
			found = (pid_t)pid;
	}
	if (dir != NULL)
		closedir(dir);
	return found;
}
