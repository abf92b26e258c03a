/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/roots_directory.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/files/file_system.h"
#include "gauss/files/path_walk.h"

static bool
is_empty(DIR *dir)
{
	const struct dirent *entry;

	errno = 0;
	while ((entry = readdir(dir)) != NULL)
		if (strcmp(entry->d_name, ".") != 0 &&
		    strcmp(entry->d_name, "..") != 0)
			return false;
	return errno == 0;
}

static int
give_if_empty(int parent, const char *name, uid_t uid, gid_t gid)
{
	int fd = openat(
	    parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	DIR *dir = fd < 0 ? NULL : fdopendir(fd);
	int error = 0;

	if (dir == NULL) {
		error = -errno;
		if (fd >= 0)
			close(fd);
		return error;
	}
	if (!is_empty(dir))
		error = -EPERM;
	else if (fchmod(fd, S_IRWXU) != 0 || fchown(fd, uid, gid) != 0)
		error = -errno;
	closedir(dir);
	return error;
}

static int
make(const struct path_walk *walk, uid_t uid, gid_t gid)
{
	const char *name;

	if (walk->error == 0)
		return -EEXIST;
	if (walk->error != ENOENT || walk->parent < 0)
		return -walk->error;
	if (!walk->is_roots)
		return -EPERM;
	name = strrchr(walk->path, '/') + 1;
	if (mkdirat(walk->parent, name, S_IRWXU) != 0)
		return -errno;
	return give_if_empty(walk->parent, name, uid, gid);
}

int
roots_directory_make(const char *path, uid_t uid, gid_t gid)
{
	struct path_walk walk;
	int error;

	path_walk_open(path, &walk);
	error = make(&walk, uid, gid);
	path_walk_close(&walk);
	return error;
}

int
roots_directory_give(const char *path, uid_t uid, gid_t gid)
{
	struct path_walk walk;
	int error;

	path_walk_open(path, &walk);
	if (walk.error != 0)
		error = -walk.error;
	else if (walk.has_loose_link || walk.st.st_uid != 0 ||
		 !(walk.is_roots ||
		     file_system_is_mounted(walk.fd, walk.parent)))
		error = -EPERM;
	else
		error = give_if_empty(walk.fd, ".", uid, gid);
	path_walk_close(&walk);
	return error;
}
