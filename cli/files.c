/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/files.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "lib/own_files.h"
#include "lib/why.h"

#define NODES_LOCK "nodes.lock"

/* Returns 0, EAGAIN if another process has the lock, or another errno. Unlike
 * flock(), fcntl() can test a lock without holding it for a moment. */
static int
lock(const char *name, int operation, struct why *why)
{
	struct flock whole = { .l_type = F_WRLCK, .l_whence = SEEK_SET };
	char path[PATH_MAX];
	int fd, error = 0;

	(void)own_directory_make(OWN_DIRECTORY_RUN);
	snprintf(path, sizeof(path), OWN_DIRECTORY_RUN "/%s", name);
	fd = open(path, O_WRONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
	if (fd < 0 || fcntl(fd, operation, &whole) != 0)
		error = errno;
	else if (operation != F_OFD_GETLK)
		return 0;
	else if (whole.l_type != F_UNLCK)
		error = EAGAIN;
	why_set(why, "cannot lock %.300s: %s", path, strerror(error));
	if (fd >= 0)
		close(fd);
	return error;
}

bool
lock_file_try(const char *name, const char *commands, struct why *why)
{
	int error = lock(name, F_OFD_SETLK, why);

	if (error == EAGAIN)
		why_set(why,
		    "another gaussha %s runs on this node: wait until it ends",
		    commands);
	return error == 0;
}

bool
lock_file_wait(const char *name, struct why *why)
{
	return lock(name, F_OFD_SETLKW, why) == 0;
}

bool
lock_file_try_nodes(struct why *why)
{
	return lock_file_try(
	    NODES_LOCK, "add, remove, replace, tolerate or upgrade", why);
}

bool
lock_file_are_nodes_locked(void)
{
	return lock(NODES_LOCK, F_OFD_GETLK, NULL) == EAGAIN;
}
