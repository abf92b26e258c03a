/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/file_system.h"

#include <string.h>

#include "tests/unit/check.h"

static void
a_mount_point_is_found_from_below(void)
{
	static struct file_system below, top, root;

	CHECK(file_system_find("/proc/self", &below) ||
	      file_system_find("/proc/1", &below));
	CHECK(file_system_find("/proc", &top));
	CHECK(file_system_find("/", &root));
	CHECK(strcmp(below.mount, "/proc") == 0);
	CHECK(strcmp(top.mount, "/proc") == 0 && strcmp(root.mount, "/") == 0);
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
		CHECK(file_system_is_same(&rows[i].a, &rows[i].b) ==
		      rows[i].is_same);
}

CHECK_MAIN(a_mount_point_is_found_from_below,
    the_id_counts_or_the_device_where_there_is_none)
