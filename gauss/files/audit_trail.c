/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/audit_trail.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/settings/conf_file.h"
#include "lib/file.h"
#include "lib/tree.h"
#include "lib/why.h"

#define LOGS   "pg_log"
#define PARKED LOGS "/gaussha-audit"

/* Returns the path below the data directory, or NULL if a build spares it. */
static const char *
find_endangered(const char *datadir, const char *configured)
{
	const char *name = configured[0] == '\0' ? "pg_audit" : configured;
	size_t n = strlen(datadir);

	if (strncmp(name, datadir, n) == 0 && name[n] == '/')
		name += n + 1;
	while (strncmp(name, "./", 2) == 0)
		name += 2;
	return strchr("/.", name[0]) != NULL || strcmp(name, LOGS) == 0 ||
		       strncmp(name, LOGS "/", sizeof(LOGS)) == 0
		   ? NULL
		   : name;
}

static bool
is_directory(int data_fd, const char *name)
{
	struct stat st;

	return fstatat(data_fd, name, &st, AT_SYMLINK_NOFOLLOW) == 0 &&
	       S_ISDIR(st.st_mode);
}

static int
park(int data_fd, const char *name)
{
	if (is_directory(data_fd, PARKED) || !is_directory(data_fd, name))
		return 0;
	(void)mkdirat(data_fd, LOGS, 0700);
	return renameat(data_fd, name, data_fd, PARKED) == 0 ? 0 : -errno;
}

static int
put_back(int data_fd, const char *name)
{
	int error;

	if (!is_directory(data_fd, PARKED))
		return 0;
	error = tree_remove_at(data_fd, name);
	if (error != 0)
		return error;
	return renameat(data_fd, PARKED, data_fd, name) == 0 ? 0 : -errno;
}

static bool
move_as_owner(const struct instance *instance,
    int (*move)(int data_fd, const char *name), struct why *why)
{
	struct conf_setting setting = { .name = "audit_directory" };
	SCOPED_FD data_fd = -1;
	const char *name;
	int error;

	(void)conf_file_read(instance, "postgresql.conf", &setting, 1, NULL);
	name = find_endangered(instance->datadir, setting.value);
	if (name == NULL)
		return true;
	AS_OWNER_OR(instance, return owner_fail(why));
	data_fd = file_open_dir(instance->datadir);
	error = data_fd < 0 ? 0 : move(data_fd, name);
	return error == 0 ||
	       why_fail(why,
		   "the audit records cannot be moved between %.100s and " PARKED
		   " in %.200s: %s",
		   name, instance->datadir, strerror(-error));
}

bool
audit_trail_park(const struct instance *instance, struct why *why)
{
	return move_as_owner(instance, park, why);
}

bool
audit_trail_return(const struct instance *instance, struct why *why)
{
	return move_as_owner(instance, put_back, why);
}
