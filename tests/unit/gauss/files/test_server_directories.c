/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/server_directories.h"

#include <errno.h>

#include "gauss/instance.h"
#include "gauss/owner.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static struct server_directory missing[SERVER_DIRECTORIES_MAX];
static struct instance instance;
static struct why why;

/* An instance with one directory somewhere below the scratch directory. */
static struct scratch
scratch_with(const char *setting, const char *name)
{
	struct scratch scratch = scratch_make();
	char text[256];

	snprintf(text, sizeof(text), "port = 15400\n%s = '%s/%s'\n", setting,
	    scratch.root, name);
	scratch_file(&scratch, "postgresql.conf", text);
	CHECK_EQ(instance_open(
		     scratch.datadir, scratch.gausshome, 0, 0, &instance, &why),
	    OCF_SUCCESS);
	return scratch;
}

static bool
is_made(const struct scratch *scratch, const char *name)
{
	char path[PATH_MAX];
	struct stat st;

	snprintf(path, sizeof(path), "%s/%s", scratch->root, name);
	return IS_EQ(lstat(path, &st), 0) && S_ISDIR(st.st_mode) &&
	       IS_EQ(st.st_uid, scratch->uid) &&
	       IS_EQ(st.st_gid, scratch->gid) &&
	       IS_EQ(st.st_mode & 07777, 0700);
}

static void
what_is_missing_below_the_owner_s_directory_is_created(void)
{
	struct scratch scratch = scratch_with("log_directory", "home/a/b");

	CHECK_EQ(server_directories_missing(&instance, missing), 1);
	CHECK_STR(missing[0].setting, "log_directory");
	CHECK(
	    server_directories_make(&instance, "unit-test", &missing[0], &why));
	CHECK(is_made(&scratch, "home/a") && is_made(&scratch, "home/a/b"));
	CHECK_EQ(server_directories_missing(&instance, missing), 0);
	scratch_drop(&scratch);
}

/* The scratch directory is below /tmp, where any user can change a path. */
static void
root_creates_nothing_where_another_user_can_change_the_path(void)
{
	struct scratch scratch = scratch_with("audit_directory", "run/x");

	if (geteuid() != 0) {
		scratch_drop(&scratch);
		check_skip("needs root");
	}
	CHECK_EQ(server_directories_missing(&instance, missing), 1);
	CHECK(!server_directories_make(
	    &instance, "unit-test", &missing[0], &why));
	CHECK_LACKS(why.text, "/run, which audit_directory");
	CHECK_HAS(why.text, "audit_directory names");
	CHECK(!is_made(&scratch, "run"));
	scratch_drop(&scratch);
}

static void
the_owner_s_link_does_not_lead_root_anywhere(void)
{
	struct scratch scratch = scratch_with("log_directory", "home/link/x");
	char link[PATH_MAX];

	if (geteuid() != 0) {
		scratch_drop(&scratch);
		check_skip("needs root");
	}
	snprintf(link, sizeof(link), "%s/link", scratch.gausshome);
	CHECK_EQ(symlink("/run", link), 0);
	CHECK_EQ(server_directories_missing(&instance, missing), 1);
	CHECK(!server_directories_make(
	    &instance, "unit-test", &missing[0], &why));
	CHECK_NE(access("/run/x", F_OK), 0);
	scratch_drop(&scratch);
}

static void
below_root_s_directory_it_is_given_to_the_owner_and_never_twice(void)
{
	static const char path[] = "/run/gaussha-unit-test";
	struct stat st;

	check_need_root();
	/* /var/run is root's link. */
	CHECK_EQ(
	    owner_directory_make_as_root("/var/run/gaussha-unit-test", 1, 1),
	    0);
	CHECK(IS_EQ(stat(path, &st), 0) && IS_EQ(st.st_uid, 1) &&
	      IS_EQ(st.st_gid, 1) && IS_EQ(st.st_mode & 07777, 0700));
	CHECK_EQ(owner_directory_make_as_root(path, 2, 2), -EEXIST);
	CHECK(IS_EQ(stat(path, &st), 0) && IS_EQ(st.st_uid, 1));
	CHECK_EQ(
	    owner_directory_make_as_root("/run/gaussha-unit-test/below", 1, 1),
	    -EPERM);
	CHECK_EQ(rmdir(path), 0);
}

/* /run and its like have directories that systemd, sudo and others trust. */
static void
root_creates_nothing_that_the_owner_has_never_had(void)
{
	static const char *const paths[] = { "/run/gaussha-unit-test",
		"/run/gaussha-unit-test/below", "/etc/gaussha-unit-test" };

	check_need_root();
	for (size_t i = 0; i < sizeof(paths) / sizeof(paths[0]); i++) {
		struct scratch scratch = scratch_with("log_directory", "x");

		missing[0].setting = "log_directory";
		strcpy(missing[0].path, paths[i]);
		CHECK(!server_directories_make(
		    &instance, "unit-test", &missing[0], &why));
		CHECK_HAS(why.text, "create it for ");
		CHECK_NE(access("/run/gaussha-unit-test", F_OK), 0);
		CHECK_NE(access("/etc/gaussha-unit-test", F_OK), 0);
		scratch_drop(&scratch);
	}
}

static void
only_a_whole_line_with_the_same_user_and_path_lists_a_directory(void)
{
	static const char list[] =
	    "1900 /run/db\n1900 /var/log/omm\n1900 /etc/x\n";

	CHECK(server_directory_is_granted(list, 1900, "/run/db"));
	CHECK(server_directory_is_granted(list, 1900, "/var/log/omm"));
	CHECK(!server_directory_is_granted(list, 900, "/run/db"));
	CHECK(!server_directory_is_granted(list, 1901, "/run/db"));
	CHECK(!server_directory_is_granted(list, 1900, "/run/d"));
	CHECK(!server_directory_is_granted(list, 1900, "/run/db/x"));
	CHECK(!server_directory_is_granted(list, 1900, "/run/systemd"));
	CHECK(!server_directory_is_granted(list, 1900, "/etc/x"));
	CHECK(!server_directory_is_granted("1 /run/..\n", 1, "/run/.."));
	CHECK(!server_directory_is_granted("", 1900, "/run/db"));
}

CHECK_CASES(what_is_missing_below_the_owner_s_directory_is_created,
    root_creates_nothing_where_another_user_can_change_the_path,
    the_owner_s_link_does_not_lead_root_anywhere,
    below_root_s_directory_it_is_given_to_the_owner_and_never_twice,
    root_creates_nothing_that_the_owner_has_never_had,
    only_a_whole_line_with_the_same_user_and_path_lists_a_directory)
