/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/no_data.h"

#include <sched.h>
#include <sys/mount.h>

#include "gauss/files/last_run.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static struct last_run last;
static struct why why;

static bool
begins(const char *datadir, const struct scratch *scratch)
{
	const struct passwd *owner = getpwuid(scratch->uid);

	CHECK(owner != NULL);
	return no_data_begin(datadir, owner->pw_name, &last, &why);
}

/* Root creates the directory if the owner may not. */
static void
a_new_directory_is_not_sought_through_a_link_of_the_owner(void)
{
	struct scratch scratch = scratch_make();
	char target[256], path[PATH_MAX];

	if (scratch.uid == 0) {
		scratch_drop(&scratch);
		check_skip("needs an owner other than root");
	}
	snprintf(path, sizeof(path), "%s/new/data", scratch.root);
	CHECK(begins(path, &scratch));
	CHECK_STR(last.directory, path);
	snprintf(target, sizeof(target), "%s/elsewhere", scratch.root);
	snprintf(path, sizeof(path), "%s/link", scratch.root);
	CHECK_EQ(symlink(target, path), 0);
	CHECK(!begins(path, &scratch));
	CHECK_HAS(why.text, "by a link in a directory");
	/* Neither if the target exists, nor through a link above. */
	CHECK_EQ(mkdir(target, 0700), 0);
	CHECK(!begins(path, &scratch));
	strcat(path, "/data");
	CHECK(!begins(path, &scratch));
	scratch_drop(&scratch);
}

static void
nor_if_a_link_of_root_leads_to_that_link(void)
{
	struct scratch scratch;
	char path[PATH_MAX];

	if (geteuid() != 0 || unshare(CLONE_NEWNS) != 0 ||
	    mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0 ||
	    mount("none", "/mnt", "tmpfs", 0, "mode=755") != 0)
		check_skip("needs to mount a file system");
	scratch = scratch_make();
	snprintf(path, sizeof(path), "%s/db", scratch.datadir);
	CHECK_EQ(symlink(path, "/mnt/db"), 0);
	CHECK(begins("/mnt/db", &scratch));
	CHECK_STR(last.directory, path);
	CHECK_EQ(symlink("/mnt/elsewhere", path), 0);
	CHECK(!begins("/mnt/db", &scratch));
	CHECK_EQ(umount("/mnt"), 0);
	scratch_drop(&scratch);
}

CHECK_CASES(nor_if_a_link_of_root_leads_to_that_link,
    a_new_directory_is_not_sought_through_a_link_of_the_owner)
