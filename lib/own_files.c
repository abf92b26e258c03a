/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/own_files.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "lib/file.h"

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
	int fd = file_open_dir(path);

	if (fd < 0 && errno == ENOENT && own_directory_make(path) == 0)
		fd = file_open_dir(path);
	return fd < 0 ? -errno : fd;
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
	if (!file_write_all(fd, bytes, size) ||
	    ftruncate(fd, (off_t)size) != 0 || fsync(fd) != 0)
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
	SCOPED_FD fd = open_spare(directory, spare);
	const off_t size = lseek(fd, 0, SEEK_END);

	if (size >= 0 && size < RESERVED_FILE_BYTES)
		(void)file_write_all(
		    fd, zeros, RESERVED_FILE_BYTES - (size_t)size);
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

int
own_file_replace(
    const char *directory, const char *name, const void *bytes, size_t size)
{
	const char *spare = PATH_OF("%s.new", name);
	SCOPED_FD fd = own_directory_open(directory);
	int error = fd < 0 ? fd : fill_spare(fd, spare, bytes, size);

	if (error == 0)
		error = exchange(fd, spare, name);
	if (error == 0)
		extend_spare(fd, spare);
	return error;
}

void
own_file_reserve(const char *directory, const char *name)
{
	SCOPED_FD fd = own_directory_open(directory);

	if (fd >= 0)
		extend_spare(fd, PATH_OF("%s.new", name));
}
