/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/owner.h"

#include <errno.h>
#include <grp.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/files/small_file.h"
#include "gauss/files/trusted_path.h"
#include "gauss/instance.h"
#include "lib/account.h"

const struct account_groups *
owner_groups(const struct instance *instance)
{
	static struct account_groups groups;
	static uid_t uid;

	if (groups.count == 0 || uid != instance->uid ||
	    groups.gids[0] != instance->gid) {
		account_find_local_groups(
		    instance->uid, instance->gid, &groups);
		uid = instance->uid;
	}
	return &groups;
}

/* Root's supplementary groups, saved while the owner's are in effect. */
static struct {
	int count;
	gid_t gids[ACCOUNT_GROUPS_MAX];
} roots;

void
owner_euid_restore(const struct owner_euid *saved_ids)
{
	if (geteuid() == saved_ids->former_uid &&
	    getegid() == saved_ids->former_gid)
		return;
	if (seteuid(saved_ids->former_uid) != 0 ||
	    setegid(saved_ids->former_gid) != 0 ||
	    setgroups((size_t)roots.count, roots.gids) != 0)
		abort();
}

bool
owner_euid_switch(
    const struct instance *instance, struct owner_euid *ret_saved_ids)
{
	const struct account_groups *groups;
	int error;

	ret_saved_ids->former_uid = geteuid();
	ret_saved_ids->former_gid = getegid();
	if (ret_saved_ids->former_uid != 0)
		return true;
	if (instance->uid == 0) {
		errno = EPERM;
		return false;
	}
	groups = owner_groups(instance);
	roots.count = getgroups(ACCOUNT_GROUPS_MAX, roots.gids);
	if (roots.count < 0)
		return false;
	/* Change the user last, because only root may change the groups. */
	if (setgroups(groups->count, groups->gids) == 0 &&
	    setegid(instance->gid) == 0 && seteuid(instance->uid) == 0)
		return true;
	error = errno;
	if (setegid(ret_saved_ids->former_gid) != 0 ||
	    setgroups((size_t)roots.count, roots.gids) != 0)
		abort();
	errno = error;
	return false;
}

bool
owner_find(const char *datadir, struct instance *ret_instance)
{
	struct stat st;

	memset(ret_instance, 0, sizeof(*ret_instance));
	if (!trusted_path_find(datadir, ret_instance->datadir, &st) ||
	    st.st_uid == 0)
		return false;
	ret_instance->uid = st.st_uid;
	ret_instance->gid = st.st_gid;
	return true;
}

static const char *
directory_of(const struct instance *instance, const char *name)
{
	return name[0] == '/' ? "" : instance->datadir;
}

ssize_t
owner_file_read(
    const struct instance *instance, const char *name, char *buf, size_t size)
{
	struct owner_euid saved_ids;
	ssize_t n;

	if (!owner_euid_switch(instance, &saved_ids))
		return -errno;
	n = small_file_read(directory_of(instance, name), name, buf, size);
	owner_euid_restore(&saved_ids);
	return n;
}

int
owner_file_write(const struct instance *instance, const char *name,
    const void *bytes, size_t size)
{
	struct owner_euid saved_ids;
	int error;

	if (!owner_euid_switch(instance, &saved_ids))
		return -errno;
	error = small_file_write(instance->datadir, name, bytes, size);
	owner_euid_restore(&saved_ids);
	return error;
}

int
owner_file_remove(const struct instance *instance, const char *name)
{
	struct owner_euid saved_ids;
	int error;

	if (!owner_euid_switch(instance, &saved_ids))
		return -errno;
	error = small_file_remove(instance->datadir, name);
	owner_euid_restore(&saved_ids);
	return error == -ENOENT ? 0 : error;
}

int
owner_file_stat(
    const struct instance *instance, const char *name, struct stat *ret_stat)
{
	char path[PATH_MAX + NAME_MAX];
	struct owner_euid saved_ids;
	int error = 0;

	if (snprintf(path, sizeof(path), "%s/%s", directory_of(instance, name),
		name) >= (int)sizeof(path))
		return -ENAMETOOLONG;
	if (!owner_euid_switch(instance, &saved_ids))
		return -errno;
	if (stat(path, ret_stat) != 0)
		error = -errno;
	owner_euid_restore(&saved_ids);
	return error;
}

bool
owner_file_exists(const struct instance *instance, const char *name)
{
	struct stat st;

	return owner_file_stat(instance, name, &st) == 0;
}
