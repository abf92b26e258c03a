/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/kept_directory.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "gauss/instance.h"
#include "gauss/owner_euid.h"
#include "ocf/why.h"

struct tablespaces {
	unsigned n, noutside;
};

void
kept_directory_name(
    const char *directory, unsigned time_s, char ret_path[KEPT_DIRECTORY_MAX])
{
	time_t when = time_s;
	char stamp[20] = "";
	struct tm tm;

	if (gmtime_r(&when, &tm) != NULL)
		(void)strftime(stamp, sizeof(stamp), "%Y%m%d-%H%M%S", &tm);
	snprintf(
	    ret_path, KEPT_DIRECTORY_MAX, "%s.before-%s", directory, stamp);
}

/* Returns the length of the parent's path, with its final slash. */
static size_t
parent_length(const char *path)
{
	const char *slash = strrchr(path, '/');

	return slash == NULL ? 0 : (size_t)(slash - path) + 1;
}

bool
kept_directory_is_beside(const char *a, const char *b)
{
	size_t n = parent_length(a);

	return n == parent_length(b) && strncmp(a, b, n) == 0;
}

static bool
leads_outside(const char *directory, const char *name)
{
	char path[2 * PATH_MAX], target[PATH_MAX];
	size_t n = strlen(directory);

	snprintf(path, sizeof(path), "%s/%s", directory, name);
	return realpath(path, target) != NULL &&
	       (strncmp(target, directory, n) != 0 || target[n] != '/');
}

static struct tablespaces
count_tablespaces(const char *directory)
{
	struct tablespaces found = { 0 };
	const struct dirent *entry;
	char path[PATH_MAX + 16];
	DIR *links;

	snprintf(path, sizeof(path), "%s/pg_tblspc", directory);
	links = opendir(path);
	if (links == NULL)
		return found;
	while ((entry = readdir(links)) != NULL) {
		if (entry->d_name[0] == '.')
			continue;
		snprintf(path, sizeof(path), "pg_tblspc/%s", entry->d_name);
		found.n++;
		found.noutside += leads_outside(directory, path);
	}
	closedir(links);
	return found;
}

static bool
is_mount_point(const char *directory)
{
	char path[PATH_MAX + 16];
	struct stat own, parent;

	snprintf(path, sizeof(path), "%s/..", directory);
	return stat(directory, &own) == 0 && stat(path, &parent) == 0 &&
	       own.st_dev != parent.st_dev;
}

static bool
may_rename(const char *directory)
{
	char path[PATH_MAX + 16];

	snprintf(path, sizeof(path), "%s/..", directory);
	return faccessat(AT_FDCWD, path, R_OK | W_OK, AT_EACCESS) == 0;
}

static const char *
find_obstacle(const char *directory)
{
	if (is_mount_point(directory))
		return "is a mount point";
	if (!may_rename(directory))
		return "is in a directory that its owner may not change";
	if (leads_outside(directory, "pg_xlog"))
		return "has its WAL in another directory";
	if (count_tablespaces(directory).noutside > 0)
		return "has a tablespace in another directory";
	return NULL;
}

bool
kept_directory_can_move(const struct instance *instance, struct why *why)
{
	const char *obstacle = "cannot be read with its owner's rights";
	struct owner_euid guise;

	if (owner_euid_take(instance, &guise)) {
		obstacle = find_obstacle(instance->datadir);
		owner_euid_drop(&guise);
	}
	if (obstacle != NULL)
		why_set(why, "%.300s %s", instance->datadir, obstacle);
	return obstacle == NULL;
}

bool
kept_directory_has_tablespaces(const struct instance *instance)
{
	struct owner_euid guise;
	bool has_any;

	if (!owner_euid_take(instance, &guise))
		return true;
	has_any = count_tablespaces(instance->datadir).n > 0;
	owner_euid_drop(&guise);
	return has_any;
}

/* Returns 0 or -errno. */
static int
rename_in(const char *parent, const char *from, const char *to)
{
	int fd = open(parent, O_RDONLY | O_DIRECTORY | O_CLOEXEC), error = 0;

	if (fd < 0)
		return -errno;
	if (renameat(fd, from, fd, to) != 0 || fsync(fd) != 0)
		error = -errno;
	close(fd);
	return error;
}

static int
move(const struct instance *instance, const char *to)
{
	const char *from = instance->datadir;
	size_t n = parent_length(from);
	struct owner_euid guise;
	char parent[PATH_MAX];
	int error;

	if (n == 0 || !kept_directory_is_beside(from, to))
		return -EXDEV;
	snprintf(parent, sizeof(parent), "%.*s", n > 1 ? (int)n - 1 : 1, from);
	if (!owner_euid_take(instance, &guise))
		return -errno;
	error = rename_in(parent, from + n, to + n);
	owner_euid_drop(&guise);
	return error;
}

bool
kept_directory_move(
    const struct instance *instance, const char *to, struct why *why)
{
	int error = move(instance, to);

	if (error != 0)
		why_set(why, "%.200s cannot be renamed to %.200s: %s",
		    instance->datadir, to, strerror(-error));
	return error == 0;
}
