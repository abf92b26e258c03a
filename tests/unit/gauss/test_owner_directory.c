/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/owner.h"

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

	return IS_EQ(stat(path, &st), 0) && IS_EQ(st.st_uid, scratch.uid) &&
	       IS_EQ(st.st_mode & 07777, 0700);
}

static void
a_new_directory_belongs_to_the_owner(void)
{
	begin();
	CHECK(
	    IS_EQ(owner_directory_make(&owner, path, path), 0) && is_owners());
	CHECK(
	    IS_EQ(owner_directory_make(&owner, path, path), 0) && is_owners());
	scratch_drop(&scratch);
}

static void
a_directory_of_root_that_the_owner_moved_there_stays_roots(void)
{
	char file[PATH_MAX + 8];
	struct stat st;

	check_need_root();
	begin();
	snprintf(file, sizeof(file), "%s/backup", path);
	CHECK(IS_EQ(mkdir(path, 0755), 0) && IS_EQ(mkdir(file, 0700), 0));
	CHECK_EQ(owner_directory_make(&owner, path, path), -EPERM);
	CHECK(IS_EQ(stat(path, &st), 0) && IS_EQ(st.st_uid, 0));
	CHECK_EQ(st.st_mode & 07777, 0755);
	scratch_drop(&scratch);
}

static void
an_empty_directory_of_root_is_replaced(void)
{
	check_need_root();
	begin();
	CHECK_EQ(mkdir(path, 0755), 0);
	CHECK(
	    IS_EQ(owner_directory_make(&owner, path, path), 0) && is_owners());
	scratch_drop(&scratch);
}

static void
the_root_of_a_new_file_system_is_given(void)
{
	if (geteuid() != 0 || unshare(CLONE_NEWNS) != 0 ||
	    mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0)
		check_skip("needs to mount a file system");
	begin();
	CHECK_EQ(mkdir(path, 0755), 0);
	CHECK_EQ(mount("none", path, "tmpfs", 0, "mode=755"), 0);
	CHECK(
	    IS_EQ(owner_directory_make(&owner, path, path), 0) && is_owners());
	CHECK_EQ(umount(path), 0);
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
		check_skip("needs to mount a file system");
	begin();
	strcpy(path, "/mnt/db");
	CHECK(
	    IS_EQ(owner_directory_make(&owner, path, path), 0) && is_owners());
	CHECK(IS_EQ(rmdir(path), 0) && IS_EQ(mkdir(path, 0755), 0));
	CHECK(
	    IS_EQ(owner_directory_make(&owner, path, path), 0) && is_owners());
	CHECK_EQ(chown(path, 0, 0), 0);
	snprintf(file, sizeof(file), "%s/backup", path);
	CHECK_EQ(mkdir(file, 0700), 0);
	CHECK(IS_EQ(owner_directory_make(&owner, path, path), -EPERM) &&
	      !is_owners());
	CHECK_EQ(umount("/mnt"), 0);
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
		check_skip("needs to mount a file system");
	begin();
	strcpy(path, "/mnt/shared");
	CHECK_EQ(mkdir(path, 0755), 0);
	CHECK_EQ(mount("none", path, "tmpfs", 0, "mode=1777"), 0);
	CHECK_EQ(mkdir("/mnt/shared/roots", 0700), 0);
	CHECK_EQ(owner_directory_make(&owner, path, path), -EPERM);
	CHECK(IS_EQ(stat(path, &st), 0) && IS_EQ(st.st_uid, 0));
	CHECK_EQ(st.st_mode & 07777, 01777);
	CHECK_EQ(umount2("/mnt", MNT_DETACH), 0);
	scratch_drop(&scratch);
}

/* Neither a missing directory, nor an empty one, nor an empty mount point. */
static void
root_gives_nothing_behind_a_link_of_the_owner(void)
{
	const char *target = "/mnt/target";
	struct stat st;

	if (!has_own_mnt())
		check_skip("needs to mount a file system");
	begin();
	CHECK(IS_EQ(symlink(target, path), 0) &&
	      IS_EQ(symlink(path, "/mnt/db"), 0));
	for (int i = 0; i < 3; i++) {
		CHECK_EQ(owner_directory_make(&owner, path, target), -EPERM);
		CHECK_EQ(
		    owner_directory_make(&owner, "/mnt/db", target), -EPERM);
		CHECK(stat(target, &st) != 0 ? i == 0 : st.st_uid == 0);
		CHECK(i == 0 ? mkdir(target, 0755) == 0
			     : mount("none", target, "tmpfs", 0, "") == 0);
	}
	CHECK_EQ(umount2("/mnt", MNT_DETACH), 0);
	scratch_drop(&scratch);
}

static void
links_of_root_are_followed(void)
{
	if (!has_own_mnt())
		check_skip("needs to mount a file system");
	begin();
	strcpy(path, "/mnt/disk/db");
	CHECK_EQ(mkdir("/mnt/disk", 0755), 0);
	CHECK_EQ(symlink("../mnt/disk/db", "/mnt/db"), 0);
	CHECK(IS_EQ(owner_directory_make(&owner, "/mnt/db", path), 0) &&
	      is_owners());
	CHECK_EQ(umount("/mnt"), 0);
	scratch_drop(&scratch);
}

CHECK_CASES(a_mount_point_with_files_stays_roots,
    root_gives_nothing_behind_a_link_of_the_owner, links_of_root_are_followed,
    a_new_directory_belongs_to_the_owner,
    a_directory_of_root_that_the_owner_moved_there_stays_roots,
    an_empty_directory_of_root_is_replaced,
    the_root_of_a_new_file_system_is_given,
    in_a_directory_of_root_only_an_empty_one_is_given)
