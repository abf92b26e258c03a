/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/trusted_path.h"

#include <errno.h>
#include <string.h>

#include "gauss/files/path_walk.h"

bool
trusted_path_find(
    const char *path, char ret_path[PATH_MAX], struct stat *ret_st)
{
	struct path_walk walk;

	path_walk_open(path, &walk);
	path_walk_close(&walk);
	errno = walk.error;
	if (walk.error != 0)
		return false;
	strcpy(ret_path, walk.path);
	*ret_st = walk.st;
	return true;
}

bool
trusted_path_leads_to(const char *path, const char *directory, uid_t uid)
{
	struct path_walk walk;

	path_walk_open(path, &walk);
	path_walk_close(&walk);
	return (walk.link_owner == 0 || walk.link_owner == uid) &&
	       strcmp(walk.path, directory) == 0;
}
