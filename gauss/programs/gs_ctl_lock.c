/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/gs_ctl_lock.h"

#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "gauss/files/small_file.h"
#include "gauss/instance.h"

#define CMDLINE_MAX 8192

/*
 * Parses lines such as "1: FLOCK ADVISORY WRITE 4711 00:2a:1234 0 EOF". The
 * device is compared by has_open(), because stat() returns a different one on
 * btrfs and overlayfs.
 */
pid_t
gs_ctl_lock_holder(const char *locks, ino_t inode)
{
	for (const char *line = locks; *line != '\0';) {
		unsigned long long locked;
		int pid;

		if (sscanf(line, "%*d: %*s %*s %*s %d %*x:%*x:%llu", &pid,
			&locked) == 2 &&
		    locked == inode && pid > 0)
			return pid;
		line += strcspn(line, "\n");
		line += *line == '\n';
	}
	return 0;
}

/* Returns true if the process is "gs_ctl start" or "gs_ctl restart". Each word
 * of a command line ends with a NUL. */
static bool
starts_server(pid_t pid)
{
	char directory[32], cmdline[CMDLINE_MAX];
	bool is_gs_ctl = false;
	ssize_t n;

	snprintf(directory, sizeof(directory), "/proc/%d", (int)pid);
	n = small_file_read(directory, "cmdline", cmdline, sizeof(cmdline));
	for (const char *word = cmdline; n > 0 && word < cmdline + n;
	     word += strlen(word) + 1) {
		const char *name = strrchr(word, '/');

		if (is_gs_ctl && (strcmp(word, "start") == 0 ||
				     strcmp(word, "restart") == 0))
			return true;
		is_gs_ctl |=
		    strcmp(name == NULL ? word : name + 1, "gs_ctl") == 0;
	}
	return false;
}

/* Reads the file's inode number. Uses cached attributes, so that it does not
 * block on an unreachable network disk. */
static bool
look_at(const char *path, struct statx *ret_st)
{
	return statx(AT_FDCWD, path, AT_STATX_DONT_SYNC, STATX_INO, ret_st) ==
	       0;
}

/* Returns true if the process has the file open. Compares the device too,
 * because inode numbers are unique only within a device. */
static bool
has_open(pid_t pid, const struct statx *file)
{
	char path[32 + NAME_MAX];
	struct dirent *entry;
	struct statx st;
	bool found = false;
	DIR *directory;

	snprintf(path, sizeof(path), "/proc/%d/fd", (int)pid);
	directory = opendir(path);
	while (directory != NULL && !found &&
	       (entry = readdir(directory)) != NULL) {
		snprintf(path, sizeof(path), "/proc/%d/fd/%s", (int)pid,
		    entry->d_name);
		found = look_at(path, &st) && st.stx_ino == file->stx_ino &&
			st.stx_dev_major == file->stx_dev_major &&
			st.stx_dev_minor == file->stx_dev_minor;
	}
	if (directory != NULL)
		closedir(directory);
	return found;
}

/* Returns true if the process belongs to the user. Another user's process must
 * neither delay a stop nor be killed by it. */
static bool
belongs_to(pid_t pid, uid_t uid)
{
	char path[32];
	struct stat st;

	snprintf(path, sizeof(path), "/proc/%d", (int)pid);
	return stat(path, &st) == 0 && st.st_uid == uid;
}

pid_t
gs_ctl_lock_starter(const struct instance *instance)
{
	char path[PATH_MAX + 16], line[256];
	struct statx file;
	pid_t starter = 0;
	FILE *locks;

	snprintf(path, sizeof(path), "%s/pg_ctl.lock", instance->datadir);
	if (!look_at(path, &file) ||
	    (locks = fopen("/proc/locks", "re")) == NULL)
		return 0;
	while (starter == 0 && fgets(line, sizeof(line), locks) != NULL) {
		pid_t pid = gs_ctl_lock_holder(line, file.stx_ino);

		if (pid != 0 && belongs_to(pid, instance->uid) &&
		    starts_server(pid) && has_open(pid, &file))
			starter = pid;
	}
	fclose(locks);
	return starter;
}
