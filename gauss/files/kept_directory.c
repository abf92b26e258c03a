/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/kept_directory.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "gauss/instance.h"
#include "gauss/owner_euid.h"
#include "lib/why.h"

#define COPY_SUFFIX                                                            \
	".before-[0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9]-[0-9][0-9][0-9][0-9][0-9][0-9]"
#define COPY_SUFFIX_LENGTH (sizeof(".before-20260131-235959") - 1)
/* Where openGauss puts a tablespace with RELATIVE LOCATION. */
#define LOCATIONS "/pg_location/"
#define NEW_LINK  "gaussha-link"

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

bool
kept_directory_is_copy(const char *path)
{
	return fnmatch("*" COPY_SUFFIX, path, 0) == 0;
}

size_t
kept_directory_origin_length(const char *path)
{
	return strlen(path) -
	       (kept_directory_is_copy(path) ? COPY_SUFFIX_LENGTH : 0);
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

/* A link without a target may lead to a disk that is not mounted. A disk that
 * is mounted inside would be the new directory's after a reboot. */
static bool
leads_outside(const char *directory, const char *name)
{
	char path[2 * PATH_MAX], target[PATH_MAX];
	size_t n = strlen(directory);
	struct stat st, own;

	snprintf(path, sizeof(path), "%s/%s", directory, name);
	if (lstat(path, &st) != 0)
		return errno != ENOENT;
	return realpath(path, target) == NULL ||
	       strncmp(target, directory, n) != 0 || target[n] != '/' ||
	       stat(target, &st) != 0 || stat(directory, &own) != 0 ||
	       (S_ISDIR(st.st_mode) && st.st_dev != own.st_dev);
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

/* The directory itself is missing between the two renames of a restore. */
static bool
may_rename(const char *directory)
{
	char parent[PATH_MAX];

	snprintf(parent, sizeof(parent), "%.*s", (int)parent_length(directory),
	    directory);
	return faccessat(AT_FDCWD, parent, R_OK | W_OK, AT_EACCESS) == 0;
}

static const char *
find_outside_part(const char *directory)
{
	if (leads_outside(directory, "pg_xlog"))
		return "has its WAL in another directory";
	if (count_tablespaces(directory).noutside > 0)
		return "has a tablespace in another directory";
	return NULL;
}

static const char *
find_obstacle(const char *directory)
{
	if (is_mount_point(directory))
		return "is a mount point";
	if (!may_rename(directory))
		return "is in a directory that its owner may not change";
	return find_outside_part(directory);
}

static bool
finds_nothing(const struct instance *instance,
    const char *(*find)(const char *directory), struct why *why)
{
	const char *found = "cannot be read with its owner's rights";
	struct owner_euid guise;

	if (owner_euid_take(instance, &guise)) {
		found = find(instance->datadir);
		owner_euid_drop(&guise);
	}
	if (found != NULL)
		why_set(why, "%.300s %s", instance->datadir, found);
	return found == NULL;
}

bool
kept_directory_can_move(const struct instance *instance, struct why *why)
{
	return finds_nothing(instance, find_obstacle, why);
}

bool
kept_directory_is_whole(const struct instance *instance, struct why *why)
{
	return finds_nothing(instance, find_outside_part, why);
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

/* Returns the part of a link's target that follows the data directory, as it
 * was named when the link was made, or NULL. */
static const char *
inner_part(const char *directory, const char *target)
{
	const size_t n = kept_directory_origin_length(directory);

	if (strncmp(target, directory, n) != 0)
		return strstr(target, LOCATIONS);
	if (target[n] == '/')
		return target + n;
	if (fnmatch(COPY_SUFFIX "/*", target + n, 0) == 0)
		return target + n + COPY_SUFFIX_LENGTH;
	return strstr(target + n, LOCATIONS);
}

/* The new link is made outside of pg_tblspc, where the server expects only
 * tablespaces. Returns 0 or -errno. */
static int
relink(const char *directory, int parent_fd, const char *name)
{
	char target[PATH_MAX], wanted[2 * PATH_MAX], made[PATH_MAX + 16];
	ssize_t n = readlinkat(parent_fd, name, target, sizeof(target) - 1);
	const char *inner;
	struct stat st;

	if (n < 0)
		return errno == EINVAL || errno == ENOENT ? 0 : -errno;
	target[n] = '\0';
	inner = target[0] == '/' ? inner_part(directory, target) : NULL;
	if (inner == NULL)
		return 0;
	snprintf(wanted, sizeof(wanted), "%s%s", directory, inner);
	if (strcmp(wanted, target) == 0 || stat(wanted, &st) != 0)
		return 0;
	snprintf(made, sizeof(made), "%s/" NEW_LINK, directory);
	(void)unlink(made);
	return symlink(wanted, made) == 0 &&
		       renameat(AT_FDCWD, made, parent_fd, name) == 0 &&
		       fsync(parent_fd) == 0
		   ? 0
		   : -errno;
}

static int
relink_tablespaces(const char *directory)
{
	const struct dirent *entry;
	char path[PATH_MAX + 16];
	int error = 0;
	DIR *links;

	snprintf(path, sizeof(path), "%s/pg_tblspc", directory);
	links = opendir(path);
	if (links == NULL)
		return errno == ENOENT ? 0 : -errno;
	while (error == 0 && (entry = readdir(links)) != NULL)
		error = relink(directory, dirfd(links), entry->d_name);
	closedir(links);
	return error;
}

static int
relink_all(const char *directory)
{
	int fd = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC), error;

	if (fd < 0)
		return -errno;
	error = relink(directory, fd, "pg_xlog");
	close(fd);
	return error != 0 ? error : relink_tablespaces(directory);
}

bool
kept_directory_relink(const struct instance *instance, struct why *why)
{
	struct owner_euid guise;
	int error = -EPERM;

	if (owner_euid_take(instance, &guise)) {
		error = relink_all(instance->datadir);
		owner_euid_drop(&guise);
	}
	if (error != 0)
		why_set(why,
		    "the tablespaces of %.300s cannot be linked to it: %s",
		    instance->datadir, strerror(-error));
	return error == 0;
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
