/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/owner.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/files/file_system.h"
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

static bool
is_empty(DIR *dir)
{
	const struct dirent *entry;

	errno = 0;
	while ((entry = readdir(dir)) != NULL)
		if (strcmp(entry->d_name, ".") != 0 &&
		    strcmp(entry->d_name, "..") != 0)
			return false;
	return errno == 0;
}

static int
give_if_empty(int parent, const char *name, uid_t uid, gid_t gid)
{
	int fd = openat(
	    parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	DIR *dir = fd < 0 ? NULL : fdopendir(fd);
	int error = 0;

	if (dir == NULL) {
		error = -errno;
		if (fd >= 0)
			close(fd);
		return error;
	}
	if (!is_empty(dir))
		error = -EPERM;
	else if (fchmod(fd, S_IRWXU) != 0 || fchown(fd, uid, gid) != 0)
		error = -errno;
	closedir(dir);
	return error;
}

static int
make_for_user(const struct path_walk *walk, uid_t uid, gid_t gid)
{
	const char *name;

	if (walk->error == 0)
		return -EEXIST;
	if (walk->error != ENOENT || walk->parent < 0)
		return -walk->error;
	if (!walk->is_roots)
		return -EPERM;
	name = strrchr(walk->path, '/') + 1;
	if (mkdirat(walk->parent, name, S_IRWXU) != 0)
		return -errno;
	return give_if_empty(walk->parent, name, uid, gid);
}

int
owner_directory_make_as_root(const char *path, uid_t uid, gid_t gid)
{
	struct path_walk walk;
	int error;

	path_walk_open(path, &walk);
	error = make_for_user(&walk, uid, gid);
	path_walk_close(&walk);
	return error;
}

/* Gives an empty directory of root to the user, with mode 0700. It must be a
 * mount point or have a parent that only root can change; otherwise the user
 * could have renamed another directory of root to this name. */
static int
roots_directory_give(const char *path, uid_t uid, gid_t gid)
{
	struct path_walk walk;
	int error;

	path_walk_open(path, &walk);
	if (walk.error != 0)
		error = -walk.error;
	else if (walk.has_loose_link || walk.st.st_uid != 0 ||
		 !(walk.is_roots ||
		     file_system_is_mounted(walk.fd, walk.parent)))
		error = -EPERM;
	else
		error = give_if_empty(walk.fd, ".", uid, gid);
	path_walk_close(&walk);
	return error;
}

/*
 * Flushes the new directory and its parent, so that the directory survives a
 * power failure. The parent is skipped if the owner may not read it.
 */
static int
sync_name(const char *path)
{
	int fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC), above, error;

	if (fd < 0)
		return -errno;
	above = openat(fd, "..", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	error = fsync(fd) == 0 && (above < 0 || fsync(above) == 0) ? 0 : -errno;
	if (above >= 0)
		close(above);
	close(fd);
	return error;
}

static int
make_and_sync(const char *path, uid_t uid)
{
	struct stat st;

	/* Replace an empty directory of root, if the owner may remove it. */
	if (lstat(path, &st) == 0 && st.st_uid == 0)
		(void)rmdir(path);
	if ((mkdir(path, S_IRWXU) != 0 && errno != EEXIST) ||
	    lstat(path, &st) != 0)
		return -errno;
	if (!S_ISDIR(st.st_mode))
		return -ENOTDIR;
	if (st.st_uid != uid)
		return -EPERM;
	return chmod(path, S_IRWXU) == 0 ? sync_name(path) : -errno;
}

int
owner_directory_make_own(const struct instance *owner, const char *path)
{
	struct owner_euid saved_ids;
	int error;

	if (!owner_euid_switch(owner, &saved_ids))
		return -errno;
	error = make_and_sync(path, owner->uid);
	owner_euid_restore(&saved_ids);
	return error;
}

int
owner_directory_make(
    const struct instance *owner, const char *datadir, const char *directory)
{
	int error = owner_directory_make_own(owner, directory);

	if (error == -EACCES)
		error = owner_directory_make_as_root(
		    datadir, owner->uid, owner->gid);
	else if (error == -EPERM)
		error = roots_directory_give(datadir, owner->uid, owner->gid);
	else
		return error;
	return error != 0 ? error : owner_directory_make_own(owner, directory);
}
