/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/outer_links.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/files/no_data.h"
#include "gauss/instance.h"
#include "gauss/owner_euid.h"
#include "lib/why.h"

#define LOGS   "pg_log"
#define PARKED LOGS "/gaussha-links"

/* pg_log may be on another file system. Returns 0 or -errno. */
static int
move_link(int data_fd, const char *from, const char *to)
{
	char target[PATH_MAX];
	ssize_t n = readlinkat(data_fd, from, target, sizeof(target) - 1);

	if (n < 0)
		return -errno;
	target[n] = '\0';
	return symlinkat(target, data_fd, to) == 0 &&
		       unlinkat(data_fd, from, 0) == 0
		   ? 0
		   : -errno;
}

static int
park(int data_fd, const char *name, const char *parked)
{
	struct stat st;

	if (no_data_is_own_name(name) ||
	    fstatat(data_fd, name, &st, AT_SYMLINK_NOFOLLOW) != 0 ||
	    !S_ISLNK(st.st_mode) || fstatat(data_fd, name, &st, 0) != 0 ||
	    !S_ISDIR(st.st_mode))
		return 0;
	(void)mkdirat(data_fd, LOGS, 0700);
	(void)mkdirat(data_fd, PARKED, 0700);
	(void)unlinkat(data_fd, parked, 0);
	return move_link(data_fd, name, parked);
}

static int
put_back(int data_fd, const char *name, const char *parked)
{
	return strcmp(name, ".") == 0 || strcmp(name, "..") == 0
		   ? 0
		   : move_link(data_fd, parked, name);
}

/* Calls move for each entry of a subdirectory, also after a failure. */
static bool
move_all(const struct instance *instance, const char *subdirectory,
    int (*move)(int data_fd, const char *name, const char *parked),
    struct why *why)
{
	char path[PATH_MAX + sizeof(PARKED)];
	const struct dirent *entry;
	struct owner_euid guise;
	bool is_done = true;
	DIR *entries;
	int data_fd;

	if (!owner_euid_take(instance, &guise)) {
		why_set(why, "%.300s cannot be read with its owner's rights",
		    instance->datadir);
		return false;
	}
	snprintf(path, sizeof(path), "%s/%s", instance->datadir, subdirectory);
	data_fd = open(instance->datadir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	entries = opendir(path);
	while (entries != NULL && (entry = readdir(entries)) != NULL) {
		int error;

		snprintf(path, sizeof(path), PARKED "/%s", entry->d_name);
		error = move(data_fd, entry->d_name, path);
		if (error == 0)
			continue;
		why_set(why,
		    "the link %.100s cannot be moved between %.200s and its " PARKED
		    ": %s",
		    entry->d_name, instance->datadir, strerror(-error));
		is_done = false;
	}
	if (entries != NULL)
		closedir(entries);
	if (data_fd >= 0)
		close(data_fd);
	owner_euid_drop(&guise);
	return is_done;
}

bool
outer_links_park(const struct instance *instance, struct why *why)
{
	return move_all(instance, ".", park, why);
}

bool
outer_links_return(const struct instance *instance, struct why *why)
{
	return move_all(instance, PARKED, put_back, why);
}
