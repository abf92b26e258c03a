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
	CHECK(symlink("data", link) == 0 && symlink(link, second) == 0);
	CHECK(trusted_path_find(second, path, &st) && st.st_uid == scratch.uid);
	CHECK(strcmp(path, scratch.datadir) == 0);
	snprintf(path, sizeof(path), "%s//./home/..//second/", scratch.root);
	CHECK(trusted_path_leads_to(
	    scratch.datadir, scratch.datadir, scratch.uid));
	CHECK(trusted_path_leads_to(path, scratch.datadir, scratch.uid));
	CHECK(!trusted_path_leads_to(path, scratch.gausshome, scratch.uid));
	if (geteuid() == 0) {
		CHECK(lchown(link, scratch.uid, scratch.gid) == 0);
		CHECK(
		    trusted_path_leads_to(path, scratch.datadir, scratch.uid));
		CHECK(!trusted_path_leads_to(
		    path, scratch.datadir, scratch.uid + 1));
	}
	CHECK(unlink(link) == 0 && symlink(second, link) == 0);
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
		return;
	scratch = scratch_make();
	fd = open(scratch.datadir, O_PATH);
	CHECK(mount("none", scratch.datadir, "tmpfs", 0, "") == 0);
	snprintf(link, sizeof(link), "/proc/self/fd/%d", fd);
	CHECK(trusted_path_find(link, path, &st));
	CHECK(strcmp(path, scratch.datadir) == 0 && st.st_uid == 0);
	CHECK(umount(scratch.datadir) == 0);
	close(fd);
	scratch_drop(&scratch);
}

static void
a_path_that_leads_nowhere_has_the_kernels_error(void)
{
	struct scratch scratch = scratch_make();
	char link[PATH_MAX], path[PATH_MAX];
	struct stat st;

	CHECK(trusted_path_find("/../.", path, &st) && strcmp(path, "/") == 0);
	CHECK(!trusted_path_find("", path, &st) && errno == ENOENT);
	CHECK(!trusted_path_find("/dev/null/x", path, &st) && errno == ENOTDIR);
	snprintf(link, sizeof(link), "%s/link", scratch.root);
	CHECK(!trusted_path_find(link, path, &st) && errno == ENOENT);
	CHECK(symlink("link", link) == 0);
	CHECK(!trusted_path_find(link, path, &st) && errno == ELOOP);
	scratch_drop(&scratch);
}

CHECK_MAIN(the_name_and_the_owner_are_of_one_file,
    a_path_that_leads_nowhere_has_the_kernels_error,
    links_of_others_are_not_followed)
