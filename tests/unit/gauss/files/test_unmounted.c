/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/file_system.h"

#include "tests/unit/check.h"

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

CHECK_CASES(links_are_resolved_in_the_part_that_exists,
    a_path_that_does_not_fit_is_empty)
