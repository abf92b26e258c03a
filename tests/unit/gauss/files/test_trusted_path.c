/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/trusted_path.h"

#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <sys/mount.h>

#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static void
links_of_others_are_not_followed(void)
{
	struct scratch scratch = scratch_make();
	char link[PATH_MAX], second[PATH_MAX], path[PATH_MAX];
	struct stat st;

	snprintf(link, sizeof(link), "%s/link", scratch.root);
	snprintf(second, sizeof(second), "%s/second", scratch.root);
	CHECK(
	    IS_EQ(symlink("data", link), 0) && IS_EQ(symlink(link, second), 0));
	CHECK(trusted_path_find(second, path, &st) &&
	      IS_EQ(st.st_uid, scratch.uid));
	CHECK_STR(path, scratch.datadir);
	snprintf(path, sizeof(path), "%s//./home/..//second/", scratch.root);
	CHECK(trusted_path_leads_to(
	    scratch.datadir, scratch.datadir, scratch.uid));
	CHECK(trusted_path_leads_to(path, scratch.datadir, scratch.uid));
	CHECK(!trusted_path_leads_to(path, scratch.gausshome, scratch.uid));
	if (geteuid() == 0) {
		CHECK_EQ(lchown(link, scratch.uid, scratch.gid), 0);
		CHECK(
		    trusted_path_leads_to(path, scratch.datadir, scratch.uid));
		CHECK(!trusted_path_leads_to(
		    path, scratch.datadir, scratch.uid + 1));
	}
	CHECK(IS_EQ(unlink(link), 0) && IS_EQ(symlink(second, link), 0));
	CHECK(!trusted_path_leads_to(path, scratch.datadir, scratch.uid));
	scratch_drop(&scratch);
}

/* A link of /proc can lead to a file that does not have its name here. */
static void
the_name_and_the_owner_are_of_one_file(void)
{
	struct scratch scratch;
	char link[32], path[PATH_MAX];
	struct stat st;
	int fd;

	if (geteuid() != 0 || unshare(CLONE_NEWNS) != 0 ||
	    mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0)
		check_skip("needs to mount a file system");
	scratch = scratch_make();
	fd = open(scratch.datadir, O_PATH);
	CHECK_EQ(mount("none", scratch.datadir, "tmpfs", 0, ""), 0);
	snprintf(link, sizeof(link), "/proc/self/fd/%d", fd);
	CHECK(trusted_path_find(link, path, &st));
	CHECK(IS_STR(path, scratch.datadir) && IS_EQ(st.st_uid, 0));
	CHECK_EQ(umount(scratch.datadir), 0);
	close(fd);
	scratch_drop(&scratch);
}

static void
a_path_that_leads_nowhere_has_the_kernels_error(void)
{
	struct scratch scratch = scratch_make();
	char link[PATH_MAX], path[PATH_MAX];
	struct stat st;

	CHECK(trusted_path_find("/../.", path, &st) && IS_STR(path, "/"));
	CHECK(!trusted_path_find("", path, &st) && IS_EQ(errno, ENOENT));
	CHECK(!trusted_path_find("/dev/null/x", path, &st) &&
	      IS_EQ(errno, ENOTDIR));
	snprintf(link, sizeof(link), "%s/link", scratch.root);
	CHECK(!trusted_path_find(link, path, &st) && IS_EQ(errno, ENOENT));
	CHECK_EQ(symlink("link", link), 0);
	CHECK(!trusted_path_find(link, path, &st) && IS_EQ(errno, ELOOP));
	scratch_drop(&scratch);
}

CHECK_CASES(the_name_and_the_owner_are_of_one_file,
    a_path_that_leads_nowhere_has_the_kernels_error,
    links_of_others_are_not_followed)
