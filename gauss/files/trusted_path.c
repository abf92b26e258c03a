/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/trusted_path.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "lib/file.h"

/* Maximum number of links and ".." in a walk. */
#define JUMPS_MAX 64

#define FLAGS (O_PATH | O_NOFOLLOW | O_CLOEXEC)

void
path_walk_close(struct path_walk *walk)
{
	file_close(&walk->fd);
	file_close(&walk->parent);
}

/*
 * Opens the entry `name` of the directory walk->parent. O_DIRECTORY is used
 * because it triggers the automounter.
 */
static void
open_name(struct path_walk *walk, const char *name)
{
	if (walk->error != 0)
		return;
	walk->fd = openat(walk->parent, name, FLAGS | O_DIRECTORY);
	if (walk->fd < 0 && errno == ENOTDIR)
		walk->fd = openat(walk->parent, name, FLAGS);
	if (walk->fd >= 0 && fstat(walk->fd, &walk->st) == 0)
		return;
	walk->error = errno;
	file_close(&walk->fd);
}

static bool
descend(struct path_walk *walk, const char *name)
{
	size_t length = strlen(walk->path);

	if (length + strlen(name) + 2 > sizeof(walk->path))
		return false;
	walk->path[length] = '/';
	strcpy(walk->path + length + 1, name);
	if (walk->st.st_uid != 0 ||
	    (walk->st.st_mode & (S_IWGRP | S_IWOTH)) != 0)
		walk->is_roots = false;
	file_close(&walk->parent);
	walk->parent = walk->fd;
	walk->fd = -1;
	open_name(walk, name);
	return true;
}

static bool
read_link(struct path_walk *walk, char ret_target[PATH_MAX])
{
	ssize_t n = readlinkat(walk->fd, "", ret_target, PATH_MAX);
	uid_t uid = walk->st.st_uid;

	if (n <= 0 || n == PATH_MAX)
		return false;
	ret_target[n] = '\0';
	walk->has_loose_link |= !walk->is_roots;
	if (uid != 0 && uid != walk->link_owner)
		walk->link_owner =
		    walk->link_owner == 0 ? uid : PATH_WALK_SEVERAL;
	return true;
}

/* Replaces the last name of walk->path by target, and appends rest. */
static bool
redirect(struct path_walk *walk, const char *target, const char *rest,
    char ret_path[PATH_MAX])
{
	char *slash = strrchr(walk->path, '/');

	if (slash != NULL)
		*slash = '\0';
	return snprintf(ret_path, PATH_MAX, "%s/%s/%s",
		   target[0] == '/' ? "" : walk->path, target,
		   rest == NULL ? "" : rest) < PATH_MAX;
}

/*
 * Walks from the root directory to the end of the path. Returns 0, an errno, or
 * EAGAIN after it has rewritten the path at a link or at "..". ".." is not
 * opened, because a user may have moved the directory.
 */
static int
walk_from_root(struct path_walk *walk, char path[PATH_MAX])
{
	char text[PATH_MAX], target[PATH_MAX] = "", *rest = text, *name;

	strcpy(text, path);
	path_walk_close(walk);
	walk->path[0] = '\0';
	open_name(walk, "/");
	while ((name = strsep(&rest, "/")) != NULL) {
		if (name[0] == '\0' || strcmp(name, ".") == 0)
			continue;
		if (strcmp(name, "..") != 0) {
			if (!descend(walk, name))
				return ENAMETOOLONG;
			if (walk->fd < 0 || !S_ISLNK(walk->st.st_mode))
				continue;
			if (!read_link(walk, target))
				return ENAMETOOLONG;
		}
		return redirect(walk, target, rest, path) ? EAGAIN
							  : ENAMETOOLONG;
	}
	if (walk->path[0] == '\0')
		strcpy(walk->path, "/");
	return 0;
}

void
path_walk_open(const char *path, struct path_walk *ret_walk)
{
	char text[PATH_MAX], here[PATH_MAX] = "";
	int error = EAGAIN;

	*ret_walk =
	    (struct path_walk){ .fd = -1, .parent = -1, .is_roots = true };
	if (path[0] == '\0' ||
	    (path[0] != '/' && getcwd(here, sizeof(here)) == NULL))
		error = ENOENT;
	else if (snprintf(text, sizeof(text), "%s/%s", here, path) >= PATH_MAX)
		error = ENAMETOOLONG;
	for (unsigned i = 0; error == EAGAIN && i <= JUMPS_MAX; i++)
		error = walk_from_root(ret_walk, text);
	if (error == 0)
		return;
	path_walk_close(ret_walk);
	ret_walk->path[0] = '\0';
	ret_walk->error = error == EAGAIN ? ELOOP : error;
}

bool
trusted_path_find(
    const char *path, char ret_path[PATH_MAX], struct stat *ret_st)
{
	struct path_walk walk;

	path_walk_open(path, &walk);
	path_walk_close(&walk);
	errno = walk.error;
	if (walk.error != 0)
		return false;
	strcpy(ret_path, walk.path);
	*ret_st = walk.st;
	return true;
}

bool
trusted_path_leads_to(const char *path, const char *directory, uid_t uid)
{
	struct path_walk walk;

	path_walk_open(path, &walk);
	path_walk_close(&walk);
	return (walk.link_owner == 0 || walk.link_owner == uid) &&
	       strcmp(walk.path, directory) == 0;
}
