/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/own_directory.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>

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
