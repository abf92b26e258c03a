/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/small_file.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <stdbool.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "lib/moment.h"

/*
 * How long another process may take to release a file lease (fcntl(2),
 * F_SETLEASE). The kernel would wait for /proc/sys/fs/lease-break-time, 45 s.
 */
#define LEASE_MS       100
#define LEASE_AGAIN_MS 5

int
small_file_open(const char *path, int flags)
{
	struct moment until = moment_after(moment_now(), LEASE_MS);
	int fd;

	while ((fd = open(path, flags | O_NONBLOCK | O_CLOEXEC)) < 0 &&
	       errno == EWOULDBLOCK) {
		if (moment_left_ms(until, moment_now()) == 0)
			return -EWOULDBLOCK;
		(void)poll(NULL, 0, LEASE_AGAIN_MS);
	}
	return fd < 0 ? -errno : fd;
}

static int
open_regular(const char *directory, const char *name)
{
	char path[PATH_MAX], found[32];
	struct stat st;
	int path_fd, fd;

	if (snprintf(path, sizeof(path), "%s/%s", directory, name) >=
	    (int)sizeof(path))
		return -ENAMETOOLONG;
	path_fd = open(path, O_PATH | O_CLOEXEC);
	if (path_fd < 0)
		return -errno;
	snprintf(found, sizeof(found), "/proc/self/fd/%d", path_fd);
	if (fstat(path_fd, &st) != 0)
		fd = -errno;
	else if (!S_ISREG(st.st_mode))
		fd = -EINVAL;
	else
		fd = small_file_open(found, O_RDONLY);
	close(path_fd);
	return fd;
}

/*
 * On NFS the name may lead to a file that another host has just replaced. The
 * kernel would look the name up again, but the path in /proc does not have it.
 */
int
small_file_open_regular(const char *directory, const char *name)
{
	int fd = open_regular(directory, name);

	return fd == -ESTALE ? open_regular(directory, name) : fd;
}

static ssize_t
read_all(int fd, char *buf, size_t size)
{
	size_t n = 0;

	while (n < size) {
		ssize_t got = read(fd, buf + n, size - n);

		if (got < 0 && errno == EINTR)
			continue;
		if (got < 0)
			return -errno;
		if (got == 0) {
			buf[n] = '\0';
			return (ssize_t)n;
		}
		n += (size_t)got;
	}
	return -EFBIG;
}

ssize_t
small_file_read(const char *directory, const char *name, char *buf, size_t size)
{
	int fd = small_file_open_regular(directory, name);
	ssize_t n;

	if (fd < 0)
		return fd;
	n = read_all(fd, buf, size);
	close(fd);
	return n;
}

ssize_t
small_file_read_head(
    const char *directory, const char *name, char *buf, size_t size)
{
	int fd = small_file_open_regular(directory, name);
	ssize_t n;

	if (fd < 0)
		return fd;
	do
		n = read(fd, buf, size - 1);
	while (n < 0 && errno == EINTR);
	if (n < 0)
		n = -errno;
	else
		buf[n] = '\0';
	close(fd);
	return n;
}

static bool
write_all(int fd, const char *bytes, size_t size)
{
	while (size > 0) {
		ssize_t n = write(fd, bytes, size);

		if (n < 0 && errno == EINTR)
			continue;
		if (n < 0)
			return false;
		bytes += n;
		size -= (size_t)n;
	}
	return true;
}

/* Gives the new file the other file's mode and group; the group only if the
 * caller has permission. */
static bool
copy_permissions(int fd, const struct stat *like)
{
	struct stat st;

	if (like == NULL)
		return true;
	if (fstat(fd, &st) == 0 && st.st_gid != like->st_gid &&
	    fchown(fd, (uid_t)-1, like->st_gid) != 0 && errno != EPERM)
		return false;
	return fchmod(fd, like->st_mode & 0777) == 0;
}

/* Writes the new file. First removes one that an interrupted attempt has
 * left. */
static int
write_new(int dir_fd, const char *name, const void *bytes, size_t size,
    const struct stat *like)
{
	int fd, error = 0;

	(void)unlinkat(dir_fd, name, 0);
	fd = openat(dir_fd, name,
	    O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0600);
	if (fd < 0)
		return -errno;
	if (!copy_permissions(fd, like) || !write_all(fd, bytes, size) ||
	    fsync(fd) != 0)
		error = -errno;
	if (close(fd) != 0 && error == 0)
		error = -errno;
	return error;
}

static int
open_directory(const char *directory)
{
	int fd = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);

	return fd < 0 ? -errno : fd;
}

void
small_file_refresh(const char *directory)
{
	int fd = open_directory(directory);

	if (fd >= 0)
		close(fd);
}

static int
replace_file(const char *directory, const char *name, const void *bytes,
    size_t size, const struct stat *like)
{
	char new_name[NAME_MAX];
	int dir_fd = open_directory(directory), error;

	if (dir_fd < 0)
		return dir_fd;
	if (snprintf(new_name, sizeof(new_name), "%s.new", name) >=
	    (int)sizeof(new_name))
		error = -ENAMETOOLONG;
	else
		error = write_new(dir_fd, new_name, bytes, size, like);
	if (error == 0 && (renameat(dir_fd, new_name, dir_fd, name) != 0 ||
			      fsync(dir_fd) != 0))
		error = -errno;
	if (error != 0)
		(void)unlinkat(dir_fd, new_name, 0);
	close(dir_fd);
	return error;
}

int
small_file_write(
    const char *directory, const char *name, const void *bytes, size_t size)
{
	return replace_file(directory, name, bytes, size, NULL);
}

int
small_file_write_like(const char *directory, const char *name,
    const void *bytes, size_t size, const struct stat *like)
{
	return replace_file(directory, name, bytes, size, like);
}

int
small_file_remove(const char *directory, const char *name)
{
	int dir_fd = open_directory(directory), error = 0;

	if (dir_fd < 0)
		return dir_fd;
	if (unlinkat(dir_fd, name, 0) != 0 || fsync(dir_fd) != 0)
		error = -errno;
	close(dir_fd);
	return error;
}
