/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/output_directory.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define DIRECTORY (O_PATH | O_DIRECTORY | O_CLOEXEC)

static bool
may_have_foreign_links(int directory)
{
	struct stat st;

	return fstat(directory, &st) != 0 ||
	       (st.st_uid != 0 && st.st_uid != geteuid()) ||
	       (st.st_mode & (S_IWGRP | S_IWOTH)) != 0;
}

static bool
is_link(int directory, const char *name)
{
	struct stat st;

	return fstatat(directory, name, &st, AT_SYMLINK_NOFOLLOW) == 0 &&
	       S_ISLNK(st.st_mode);
}

/* Opens a directory within another, and closes the latter. */
static int
enter(int above, const char *name)
{
	bool is_strict = may_have_foreign_links(above);
	int fd = openat(above, name, DIRECTORY | (is_strict ? O_NOFOLLOW : 0));
	int error = errno;

	if (fd < 0 && is_strict && is_link(above, name))
		error = ELOOP;
	close(above);
	errno = error;
	return fd;
}

const char *
output_directory_name(const char *path_of_file)
{
	const char *slash = strrchr(path_of_file, '/');

	return slash != NULL ? slash + 1 : path_of_file;
}

int
output_directory_open(const char *path_of_file)
{
	size_t n = (size_t)(output_directory_name(path_of_file) - path_of_file);
	char path[PATH_MAX], *rest = path, *name;
	int fd;

	if (n >= sizeof(path)) {
		errno = ENAMETOOLONG;
		return -1;
	}
	memcpy(path, path_of_file, n);
	path[n] = '\0';
	fd = open(path[0] == '/' ? "/" : ".", DIRECTORY);
	while (fd >= 0 && (name = strsep(&rest, "/")) != NULL)
		if (name[0] != '\0')
			fd = enter(fd, name);
	return fd;
}
