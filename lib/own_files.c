/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/own_files.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define RUN_MODE   0755
#define STATE_MODE 0700

int
own_directory_make(const char *path)
{
	mode_t mode =
	    strcmp(path, OWN_DIRECTORY_RUN) == 0 ? RUN_MODE : STATE_MODE;

	if (mkdir(path, mode) == 0)
		return chmod(path, mode) == 0 ? 0 : -errno;
	return errno == EEXIST ? 0 : -errno;
}

int
own_directory_open(const char *path)
{
	int fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC), error;

	if (fd < 0 && errno == ENOENT) {
		error = own_directory_make(path);
		if (error != 0)
			return error;
		fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	}
	return fd < 0 ? -errno : fd;
}

static bool
write_at(int fd, const char *bytes, size_t size, off_t at)
{
	while (size > 0) {
		ssize_t n = pwrite(fd, bytes, size, at);

		if (n < 0 && errno == EINTR)
			continue;
		if (n <= 0)
			return false;
		bytes += n;
		at += n;
		size -= (size_t)n;
	}
	return true;
}

static int
open_spare(int directory, const char *spare)
{
	return openat(directory, spare,
	    O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
}

/* Writes the new content into the spare file. Shortens the file only after
 * that, so that its allocated blocks are not freed before they are overwritten.
 */
static int
fill_spare(int directory, const char *spare, const void *bytes, size_t size)
{
	int fd = open_spare(directory, spare), error = 0;

	if (fd < 0)
		return -errno;
	if (!write_at(fd, bytes, size, 0) || ftruncate(fd, (off_t)size) != 0 ||
	    fsync(fd) != 0)
		error = -errno;
	/* NFS and quotas may report a failed write only in close(). */
	if (close(fd) != 0 && error == 0)
		error = -errno;
	return error;
}

/*
 * Allocates the spare file's blocks. Writes zeros instead of calling
 * fallocate(), because blocks that were never written may need more space
 * later. If the disk is full, the spare keeps the blocks that it has.
 */
static void
extend_spare(int directory, const char *spare)
{
	static const char zeros[RESERVED_FILE_BYTES];
	int fd = open_spare(directory, spare);
	struct stat st;

	if (fd < 0)
		return;
	if (fstat(fd, &st) == 0 && st.st_size < RESERVED_FILE_BYTES)
		(void)write_at(fd, zeros,
		    RESERVED_FILE_BYTES - (size_t)st.st_size, st.st_size);
	close(fd);
}

/* Exchanges the names of the spare file and the current one. If there is no
 * current file, or the file system cannot exchange names, the spare is renamed,
 * and a new spare is created later. */
static int
exchange(int directory, const char *spare, const char *name)
{
	if (renameat2(directory, spare, directory, name, RENAME_EXCHANGE) !=
		0 &&
	    renameat(directory, spare, directory, name) != 0)
		return -errno;
	/* The new names are on disk only after fsync() of the directory. */
	return fsync(directory) == 0 ? 0 : -errno;
}

static bool
name_spare(const char *name, char ret_spare[NAME_MAX])
{
	return snprintf(ret_spare, NAME_MAX, "%s.new", name) < NAME_MAX;
}

int
own_file_replace(
    const char *directory, const char *name, const void *bytes, size_t size)
{
	char spare[NAME_MAX];
	int fd, error;

	if (!name_spare(name, spare))
		return -ENAMETOOLONG;
	fd = own_directory_open(directory);
	if (fd < 0)
		return fd;
	error = fill_spare(fd, spare, bytes, size);
	if (error == 0)
		error = exchange(fd, spare, name);
	if (error == 0)
		extend_spare(fd, spare);
	close(fd);
	return error;
}

void
own_file_reserve(const char *directory, const char *name)
{
	char spare[NAME_MAX];
	int fd;

	if (!name_spare(name, spare))
		return;
	fd = own_directory_open(directory);
	if (fd < 0)
		return;
	extend_spare(fd, spare);
	close(fd);
}
