/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/owner.h"

#include <errno.h>
#include <fcntl.h>
#include <grp.h>

#include "gauss/programs/installation.h"
#include "gauss/settings/conf_file.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

#define SECRET "the secret of root"

/* A directory of root's with a file, and in its place links of the owner's. */
struct links {
	struct scratch scratch;
	struct instance instance;
	char directory[PATH_MAX], file[PATH_MAX];
};

static struct links
links_make(mode_t mode)
{
	struct links links = { .scratch = scratch_make() };
	char link[PATH_MAX];
	FILE *file;

	links.instance = scratch_instance(&links.scratch);
	snprintf(links.directory, sizeof(links.directory), "%s/roots",
	    links.scratch.root);
	snprintf(
	    links.file, sizeof(links.file), "%.200s/standby", links.directory);
	snprintf(link, sizeof(link), "%s/link", links.scratch.datadir);
	CHECK_EQ(mkdir(links.directory, 0755), 0);
	file = fopen(links.file, "w");
	CHECK(file != NULL && IS_GE(fputs(SECRET, file), 0) &&
	      IS_EQ(fclose(file), 0));
	CHECK(IS_EQ(chmod(links.file, mode), 0) &&
	      IS_EQ(symlink(links.file, link), 0));
	return links;
}

static void
what_the_owner_may_not_read_is_not_read_for_him(void)
{
	/* Root's groups may read the second one. */
	static const mode_t modes[] = { 0600, 0640 };
	gid_t roots = 0;

	check_need_root();
	CHECK_EQ(setgroups(1, &roots), 0);
	for (size_t i = 0; i < 2; i++) {
		struct links links = links_make(modes[i]);
		struct why why = { "" };
		char text[64] = "";

		CHECK_EQ(owner_file_read(
			     &links.instance, "link", text, sizeof(text)),
		    -EACCES);
		CHECK(conf_file_is_accepted(&links.instance, "link", &why));
		CHECK_LACKS(why.text, SECRET);
		CHECK_EQ(chmod(links.file, 0644), 0);
		CHECK(!conf_file_is_accepted(&links.instance, "link", &why));
		CHECK_HAS(why.text, SECRET);
		scratch_drop(&links.scratch);
	}
	CHECK(IS_EQ(geteuid(), 0) && IS_EQ(getegid(), 0) &&
	      IS_EQ(getgroups(0, NULL), 1));
}

static void
what_the_owner_may_not_change_is_not_changed_for_him(void)
{
	struct links links = links_make(0644);
	struct why why;

	strcpy(links.instance.datadir, links.directory);
	if (geteuid() == 0) {
		CHECK_EQ(
		    owner_file_remove(&links.instance, "standby"), -EACCES);
		CHECK_EQ(
		    owner_file_write(&links.instance, "x", "", 0), -EACCES);
		CHECK(!instance_remove_signal_files(&links.instance, &why));
		CHECK_EQ(access(links.file, F_OK), 0);
	}
	scratch_drop(&links.scratch);
}

static void
nothing_is_done_as_root(void)
{
	struct links links = links_make(0644);
	struct instance instance = { .uid = 0 };
	char text[64];

	strcpy(instance.datadir, links.directory);
	if (geteuid() == 0) {
		CHECK_EQ(
		    owner_file_read(&instance, "standby", text, sizeof(text)),
		    -EPERM);
		CHECK_EQ(owner_file_remove(&instance, "standby"), -EPERM);
		CHECK(!owner_find(links.directory, &instance));
	}
	scratch_drop(&links.scratch);
}

static void
within_another_take_nothing_changes(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = scratch_instance(&scratch);
	struct owner_euid guise;

	CHECK(owner_euid_switch(&instance, &guise));
	CHECK(owner_file_exists(&instance, "PG_VERSION"));
	CHECK_EQ(geteuid(), scratch.uid);
	owner_euid_restore(&guise);
	CHECK_EQ(geteuid(), getuid());
	scratch_drop(&scratch);
}

CHECK_CASES(what_the_owner_may_not_read_is_not_read_for_him,
    what_the_owner_may_not_change_is_not_changed_for_him,
    nothing_is_done_as_root, within_another_take_nothing_changes)
