/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/check_server_files.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static bool
is_found(const struct instance *instance, const char *path)
{
	static struct check_server_files files;

	check_observe_server_files(instance, &files);
	return IS_STR(files.loose_program, path);
}

static void
programs_that_other_users_can_replace_are_found(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = scratch_instance(&scratch);

	CHECK(is_found(&instance, ""));
	CHECK_EQ(chmod(scratch.gausshome, 0777), 0);
	CHECK(is_found(&instance, scratch.gausshome));
	CHECK_EQ(chmod(scratch.gausshome, 0755), 0);
	if (geteuid() == 0) {
		CHECK_EQ(chown(scratch.root, getpwnam("nobody")->pw_uid, 0), 0);
		CHECK(is_found(&instance, scratch.root));
	}
	scratch_drop(&scratch);
}

static void
a_links_directory_and_its_target_both_count(void)
{
	struct scratch scratch = scratch_make(), other = scratch_make();
	struct instance instance = scratch_instance(&scratch);

	snprintf(instance.gausshome, sizeof(instance.gausshome), "%s/link",
	    other.root);
	CHECK_EQ(symlink(scratch.gausshome, instance.gausshome), 0);
	CHECK(is_found(&instance, ""));
	CHECK_EQ(chmod(scratch.root, 0777), 0);
	CHECK(is_found(&instance, scratch.root));
	CHECK_EQ(chmod(other.root, 0777), 0);
	CHECK(is_found(&instance, other.root));
	scratch_drop(&scratch);
	scratch_drop(&other);
}

CHECK_CASES(programs_that_other_users_can_replace_are_found,
    a_links_directory_and_its_target_both_count)
