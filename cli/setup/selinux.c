/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/selinux.h"

#include <limits.h>
#include <stdio.h>
#include <unistd.h>

#define MODULES "/var/lib/selinux/targeted/active/modules"

static bool
exists(const char *root, const char *name)
{
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s%s", root, name);
	return access(path, F_OK) == 0;
}

static bool
is_enforcing(const char *root)
{
	char path[PATH_MAX];
	FILE *file;
	int first;

	snprintf(path, sizeof(path), "%s/sys/fs/selinux/enforce", root);
	file = fopen(path, "re");
	if (file == NULL)
		return false;
	first = fgetc(file);
	fclose(file);
	return first == '1';
}

bool
selinux_confines_daemons(const char *root)
{
	return is_enforcing(root) && exists(root, MODULES "/100") &&
	       (!exists(root, MODULES "/100/unconfined") ||
		   exists(root, MODULES "/disabled/unconfined"));
}
