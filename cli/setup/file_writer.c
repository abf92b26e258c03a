/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/file_writer.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "lib/why.h"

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
file_writer_find(const char *path, uid_t trusted, struct why *ret_how)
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
