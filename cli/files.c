/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/files.h"

#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "lib/file.h"
#include "lib/own_files.h"
#include "lib/why.h"

/*
 * Locks the named file with this fcntl() command. Returns its descriptor, or -1
 * and errno.
 */
static int
take_lock(const char *name, int command, struct why *why)
{
	struct flock whole = { .l_type = F_WRLCK, .l_whence = SEEK_SET };
	const char *path = PATH_OF(OWN_DIRECTORY_RUN "/%s", name);
	int fd, error;

	(void)own_directory_make(OWN_DIRECTORY_RUN);
	fd = open(path, O_WRONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
	if (fd >= 0 && fcntl(fd, command, &whole) == 0)
		return fd;
	error = errno;
	why_set(why, "cannot lock %.300s: %s", path, strerror(error));
	file_close(&fd);
	errno = error;
	return -1;
}

bool
file_await_lock(const char *name, struct why *why)
{
	return take_lock(name, F_OFD_SETLKW, why) >= 0;
}

int
file_try_lock(const char *name, struct why *why)
{
	return take_lock(name, F_OFD_SETLK, why);
}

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

/*
 * Opens the subdirectory "name" of the directory descriptor "above", and closes
 * that descriptor.
 */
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

int
file_open_directory(const char *path_of_file)
{
	g_auto(GStrv) names = g_strsplit(path_of_file, "/", -1);
	int fd = open(path_of_file[0] == '/' ? "/" : ".", DIRECTORY);

	for (size_t i = 0; fd >= 0 && names[i] != NULL && names[i + 1] != NULL;
	     i++)
		if (names[i][0] != '\0')
			fd = enter(fd, names[i]);
	return fd;
}

/* The other user could have placed a link under the temporary name.  O_EXCL
 * after unlink() always creates a new file. */
bool
file_replace(int directory, const char *name, const char *temporary,
    const char *bytes, size_t size, mode_t mode)
{
	SCOPED_FD fd = -1;
	int error;

	(void)unlinkat(directory, temporary, 0);
	fd = openat(directory, temporary,
	    O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
	if (fd < 0)
		return false;
	(void)fchmod(fd, mode);
	errno = ENOSPC; /* for a short write */
	if (write(fd, bytes, size) == (ssize_t)size && fsync(fd) == 0 &&
	    renameat(directory, temporary, directory, name) == 0)
		return true;
	error = errno;
	(void)unlinkat(directory, temporary, 0);
	errno = error;
	return false;
}

static bool
has_writer(const char *path, uid_t trusted, struct why *ret_how)
{
	struct stat st;

	if (stat(path, &st) != 0)
		return false;
	if (st.st_uid != 0 && st.st_uid != trusted) {
		why_set(ret_how, "%.200s belongs to the user with id %u", path,
		    (unsigned)st.st_uid);
		return true;
	}
	/* In a directory such as /tmp only a file's owner can replace it. */
	if ((st.st_mode & (S_IWGRP | S_IWOTH)) == 0 ||
	    (S_ISDIR(st.st_mode) && (st.st_mode & S_ISVTX) != 0))
		return false;
	why_set(
	    ret_how, "%.200s has mode %o", path, (unsigned)st.st_mode & 0777);
	return true;
}

bool
file_find_writer(const char *path, uid_t trusted, struct why *ret_how)
{
	char real[PATH_MAX], *slash;

	if (realpath(path, real) == NULL)
		return false;
	while (!has_writer(real, trusted, ret_how)) {
		slash = strrchr(real, '/');
		if (slash == NULL || slash == real)
			return false;
		*slash = '\0';
	}
	return true;
}
