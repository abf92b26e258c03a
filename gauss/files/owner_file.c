/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/owner_file.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <sys/stat.h>

#include "gauss/files/small_file.h"
#include "gauss/instance.h"
#include "gauss/owner_euid.h"

static const char *
directory_of(const struct instance *instance, const char *name)
{
	return name[0] == '/' ? "" : instance->datadir;
}

ssize_t
owner_file_read(
    const struct instance *instance, const char *name, char *buf, size_t size)
{
	struct owner_euid guise;
	ssize_t n;

	if (!owner_euid_take(instance, &guise))
		return -errno;
	n = small_file_read(directory_of(instance, name), name, buf, size);
	owner_euid_drop(&guise);
	return n;
}

int
owner_file_write(const struct instance *instance, const char *name,
    const void *bytes, size_t size)
{
	struct owner_euid guise;
	int error;

	if (!owner_euid_take(instance, &guise))
		return -errno;
	error = small_file_write(instance->datadir, name, bytes, size);
	owner_euid_drop(&guise);
	return error;
}

int
owner_file_remove(const struct instance *instance, const char *name)
{
	struct owner_euid guise;
	int error;

	if (!owner_euid_take(instance, &guise))
		return -errno;
	error = small_file_remove(instance->datadir, name);
	owner_euid_drop(&guise);
	return error == -ENOENT ? 0 : error;
}

int
owner_file_stat(
    const struct instance *instance, const char *name, struct stat *ret_stat)
{
	char path[PATH_MAX + NAME_MAX];
	struct owner_euid guise;
	int error = 0;

	if (snprintf(path, sizeof(path), "%s/%s", directory_of(instance, name),
		name) >= (int)sizeof(path))
		return -ENAMETOOLONG;
	if (!owner_euid_take(instance, &guise))
		return -errno;
	if (stat(path, ret_stat) != 0)
		error = -errno;
	owner_euid_drop(&guise);
	return error;
}

bool
owner_file_exists(const struct instance *instance, const char *name)
{
	struct stat st;

	return owner_file_stat(instance, name, &st) == 0;
}
