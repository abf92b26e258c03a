/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/file_system.h"

#include <sched.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/wait.h>

#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static void
a_mount_point_is_found_from_below(void)
{
	static struct file_system below, top, root;

	CHECK(file_system_find("/proc/self", &below) ||
	      file_system_find("/proc/1", &below));
	CHECK(file_system_find("/proc", &top));
	CHECK(file_system_find("/", &root));
	CHECK_STR(below.mount, "/proc");
	CHECK(IS_STR(top.mount, "/proc") && IS_STR(root.mount, "/"));
	CHECK(file_system_is_same(&below, &top));
	CHECK(!file_system_is_same(&top, &root));
	CHECK(!file_system_find("/proc/no such directory", &top));
}

static void
the_id_counts_or_the_device_where_there_is_none(void)
{
	static const struct {
		struct file_system a, b;
		bool is_same;
	} rows[] = {
		{ { "/data", 7, 1 }, { "/data", 7, 2 }, true },
		{ { "/data", 7, 1 }, { "/data", 8, 1 }, false },
		{ { "/data", 7, 1 }, { "/", 7, 1 }, false },
		{ { "/data", 0, 1 }, { "/data", 0, 1 }, true },
		{ { "/data", 0, 1 }, { "/data", 0, 2 }, false },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++)
		CHECK_EQ(file_system_is_same(&rows[i].a, &rows[i].b),
		    rows[i].is_same);
}

#define MOUNTS                                                                 \
	"/dev/a / ext4 rw,relatime 0 0\n"                                      \
	"/dev/b /data xfs rw 0 0\n"                                            \
	"/dev/c /data/my\\040log xfs rw 0 0\n"                                 \
	"/dev/d /dat xfs rw 0 0\n"

static bool
finds(const char *text, const char *path, const char *mount)
{
	struct scratch scratch = scratch_make();
	char table[PATH_MAX], found[64];

	snprintf(table, sizeof(table), "%s/mounts", scratch.root);
	scratch_write(&scratch, table, text);
	CHECK(file_system_find_listed(table, path, found, sizeof(found)));
	scratch_drop(&scratch);
	return IS_STR(found, mount);
}

static void
the_nearest_mount_point_above_is_named(void)
{
	CHECK(finds(MOUNTS, "/data/db", "/data"));
	CHECK(finds(MOUNTS, "/data", "/data"));
	CHECK(finds(MOUNTS, "/database", "/"));
	CHECK(finds(MOUNTS, "/data/my log/x", "/data/my log"));
	CHECK(finds(MOUNTS, "/home", "/"));
}

static void
nothing_is_found_in_nonsense(void)
{
	CHECK(finds("", "/data", "/"));
	CHECK(finds("1 2 3\n\n \\ \\ \\ \\ \\\n", "/data", "/"));
	CHECK(finds("1 \\7", "/data", "/"));
}

/* Closes /proc/self/fdinfo as Linux 4.18 does after a change of user. Only root
 * can do that; other users test the usual way. */
static void
a_mount_point_is_found_without_fdinfo(void)
{
	static struct file_system found;
	pid_t child = fork();
	int status = -1;

	if (child == 0) {
		if (unshare(CLONE_NEWNS) == 0 &&
		    mount("none", "/", NULL, MS_REC | MS_PRIVATE, NULL) == 0 &&
		    mount("none", "/proc/self/fdinfo", "tmpfs", 0,
			"mode=0500") == 0 &&
		    seteuid(1) != 0)
			_exit(2);
		_exit(!file_system_find("/proc/tty", &found) ||
		      strcmp(found.mount, "/proc") != 0);
	}
	CHECK(IS_EQ(waitpid(child, &status, 0), child) && IS_EQ(status, 0));
}

static void
links_are_resolved_in_the_part_that_exists(void)
{
	char real[PATH_MAX];

	file_system_resolve("/proc/self/root/proc/no/data", real, sizeof(real));
	CHECK_STR(real, "/proc/no/data");
	file_system_resolve("/no/such/data", real, sizeof(real));
	CHECK_STR(real, "/no/such/data");
}

static void
a_path_that_does_not_fit_is_empty(void)
{
	char real[sizeof("/proc/no")];

	file_system_resolve("/proc/no", real, sizeof(real));
	CHECK_STR(real, "/proc/no");
	file_system_resolve("/proc/not", real, sizeof(real));
	CHECK_STR(real, "");
}

CHECK_CASES(the_nearest_mount_point_above_is_named,
    nothing_is_found_in_nonsense, a_mount_point_is_found_without_fdinfo,
    a_mount_point_is_found_from_below,
    the_id_counts_or_the_device_where_there_is_none,
    links_are_resolved_in_the_part_that_exists,
    a_path_that_does_not_fit_is_empty)
