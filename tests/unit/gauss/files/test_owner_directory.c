/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/owner_directory.h"

#include <errno.h>
#include <sched.h>
#include <sys/mount.h>

#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static struct scratch scratch;
static struct instance owner;
static char path[PATH_MAX];

/* A name in a directory of the owner. */
static void
begin(void)
{
	scratch = scratch_make();
	owner = scratch_instance(&scratch);
	snprintf(path, sizeof(path), "%s/db", scratch.datadir);
}

static bool
is_owners(void)
{
	struct stat st;

	return stat(path, &st) == 0 && st.st_uid == scratch.uid &&
	       (st.st_mode & 07777) == 0700;
}

static void
a_new_directory_belongs_to_the_owner(void)
{
	begin();
	CHECK(owner_directory_make(&owner, path, path) == 0 && is_owners());
	CHECK(owner_directory_make(&owner, path, path) == 0 && is_owners());
	scratch_drop(&scratch);
}

static void
a_directory_of_root_that_the_owner_moved_there_stays_roots(void)
{
	char file[PATH_MAX + 8];
	struct stat st;

	if (geteuid() != 0)
		return;
	begin();
	snprintf(file, sizeof(file), "%s/backup", path);
	CHECK(mkdir(path, 0755) == 0 && mkdir(file, 0700) == 0);
	CHECK(owner_directory_make(&owner, path, path) == -EPERM);
	CHECK(stat(path, &st) == 0 && st.st_uid == 0);
	CHECK((st.st_mode & 07777) == 0755);
	scratch_drop(&scratch);
}

static void
an_empty_directory_of_root_is_replaced(void)
{
	if (geteuid() != 0)
		return;
	begin();
	CHECK(mkdir(path, 0755) == 0);
	CHECK(owner_directory_make(&owner, path, path) == 0 && is_owners());
	scratch_drop(&scratch);
}

static void
the_root_of_a_new_file_system_is_given(void)
{
	if (geteuid() != 0 || unshare(CLONE_NEWNS) != 0 ||
	    mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0)
		return;
	begin();
	CHECK(mkdir(path, 0755) == 0);
	CHECK(mount("none", path, "tmpfs", 0, "mode=755") == 0);
	CHECK(owner_directory_make(&owner, path, path) == 0 && is_owners());
	CHECK(umount(path) == 0);
	scratch_drop(&scratch);
}

/* /tmp is open to all users, so the parent is on a file system of its own. */
static void
in_a_directory_of_root_only_an_empty_one_is_given(void)
{
	char file[PATH_MAX + 8];

	if (geteuid() != 0 || unshare(CLONE_NEWNS) != 0 ||
	    mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0 ||
	    mount("none", "/mnt", "tmpfs", 0, "mode=755") != 0)
		return;
	begin();
	strcpy(path, "/mnt/db");
	CHECK(owner_directory_make(&owner, path, path) == 0 && is_owners());
	CHECK(rmdir(path) == 0 && mkdir(path, 0755) == 0);
	CHECK(owner_directory_make(&owner, path, path) == 0 && is_owners());
	CHECK(chown(path, 0, 0) == 0);
	snprintf(file, sizeof(file), "%s/backup", path);
	CHECK(mkdir(file, 0700) == 0);
	CHECK(
	    owner_directory_make(&owner, path, path) == -EPERM && !is_owners());
	CHECK(umount("/mnt") == 0);
	scratch_drop(&scratch);
}

static bool
has_own_mnt(void)
{
	return geteuid() == 0 && unshare(CLONE_NEWNS) == 0 &&
	       mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) == 0 &&
	       mount("none", "/mnt", "tmpfs", 0, "mode=755") == 0;
}

static void
a_mount_point_with_files_stays_roots(void)
{
	struct stat st;

	if (!has_own_mnt())
		return;
	begin();
	strcpy(path, "/mnt/shared");
	CHECK(mkdir(path, 0755) == 0);
	CHECK(mount("none", path, "tmpfs", 0, "mode=1777") == 0);
	CHECK(mkdir("/mnt/shared/roots", 0700) == 0);
	CHECK(owner_directory_make(&owner, path, path) == -EPERM);
	CHECK(stat(path, &st) == 0 && st.st_uid == 0);
	CHECK((st.st_mode & 07777) == 01777);
	CHECK(umount2("/mnt", MNT_DETACH) == 0);
	scratch_drop(&scratch);
}

/* Neither a missing directory, nor an empty one, nor an empty mount point. */
static void
root_gives_nothing_behind_a_link_of_the_owner(void)
{
	const char *target = "/mnt/target";
	struct stat st;

	if (!has_own_mnt())
		return;
	begin();
	CHECK(symlink(target, path) == 0 && symlink(path, "/mnt/db") == 0);
	for (int i = 0; i < 3; i++) {
		CHECK(owner_directory_make(&owner, path, target) == -EPERM);
		CHECK(
		    owner_directory_make(&owner, "/mnt/db", target) == -EPERM);
		CHECK(stat(target, &st) != 0 ? i == 0 : st.st_uid == 0);
		CHECK(i == 0 ? mkdir(target, 0755) == 0
			     : mount("none", target, "tmpfs", 0, "") == 0);
	}
	CHECK(umount2("/mnt", MNT_DETACH) == 0);
	scratch_drop(&scratch);
}

static void
links_of_root_are_followed(void)
{
	if (!has_own_mnt())
		return;
	begin();
	strcpy(path, "/mnt/disk/db");
	CHECK(mkdir("/mnt/disk", 0755) == 0);
	CHECK(symlink("../mnt/disk/db", "/mnt/db") == 0);
	CHECK(
	    owner_directory_make(&owner, "/mnt/db", path) == 0 && is_owners());
	CHECK(umount("/mnt") == 0);
	scratch_drop(&scratch);
}

CHECK_MAIN(a_mount_point_with_files_stays_roots,
    root_gives_nothing_behind_a_link_of_the_owner, links_of_root_are_followed,
    a_new_directory_belongs_to_the_owner,
    a_directory_of_root_that_the_owner_moved_there_stays_roots,
    an_empty_directory_of_root_is_replaced,
    the_root_of_a_new_file_system_is_given,
    in_a_directory_of_root_only_an_empty_one_is_given)
