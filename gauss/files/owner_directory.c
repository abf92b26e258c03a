/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/owner_directory.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/files/roots_directory.h"
#include "gauss/instance.h"
#include "gauss/owner_euid.h"

/* Makes the directory's name durable. The owner may have no permission to read
 * the parent. */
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
make(const char *path, uid_t uid)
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
	struct owner_euid guise;
	int error;

	if (!owner_euid_take(owner, &guise))
		return -errno;
	error = make(path, owner->uid);
	owner_euid_drop(&guise);
	return error;
}

int
owner_directory_make(
    const struct instance *owner, const char *datadir, const char *directory)
{
	int error = owner_directory_make_own(owner, directory);

	if (error == -EACCES)
		error = roots_directory_make(datadir, owner->uid, owner->gid);
	else if (error == -EPERM)
		error = roots_directory_give(datadir, owner->uid, owner->gid);
	else
		return error;
	return error != 0 ? error : owner_directory_make_own(owner, directory);
}
