/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Preloaded: the disk of the databases flushes slowly while the file
 * SLOW_FLUSHES exists. Each read takes the milliseconds that SLOW_READS
 * contains.
 */
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#define SLOW_FLUSHES "/run/slow-disk"
#define SLOW_READS   "/run/slow-reads"
#define BELOW        "/var/lib/opengauss/"
#define FLUSH_MS     2000

static void
answer_late(int fd, const char *trigger, long ms)
{
	struct timespec late = { ms / 1000, ms % 1000 * 1000000 };
	char link[64], path[256];
	ssize_t n;

	if (access(trigger, F_OK) != 0)
		return;
	snprintf(link, sizeof(link), "/proc/self/fd/%d", fd);
	n = readlink(link, path, sizeof(path));
	if (n >= (ssize_t)strlen(BELOW) &&
	    strncmp(path, BELOW, strlen(BELOW)) == 0)
		while (
		    clock_nanosleep(CLOCK_MONOTONIC, 0, &late, &late) == EINTR)
			continue;
}

int
fsync(int fd)
{
	int (*next)(int) = dlsym(RTLD_NEXT, "fsync");

	answer_late(fd, SLOW_FLUSHES, FLUSH_MS);
	return next(fd);
}

int
fdatasync(int fd)
{
	int (*next)(int) = dlsym(RTLD_NEXT, "fdatasync");

	answer_late(fd, SLOW_FLUSHES, FLUSH_MS);
	return next(fd);
}

ssize_t
pread(int fd, void *buf, size_t size, off_t offset)
{
	ssize_t (*next)(int, void *, size_t, off_t) = dlsym(RTLD_NEXT, "pread");
	int saved = errno, trigger = open(SLOW_READS, O_RDONLY | O_CLOEXEC);
	char ms[16] = "";

	if (trigger >= 0) {
		if (read(trigger, ms, sizeof(ms) - 1) > 0)
			answer_late(fd, SLOW_READS, atol(ms));
		close(trigger);
	}
	errno = saved;
	return next(fd, buf, size, offset);
}

ssize_t
pread64(int fd, void *buf, size_t size, off64_t offset)
{
	return pread(fd, buf, size, offset);
}
