/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/server_environment.h"

#include <string.h>

#include "tests/unit/check.h"

static const struct login_user omm = { .name = "omm",
	.uid = 1001,
	.ngroups = 2,
	.groups = { { "dbgrp", 2000 }, { "users", 100 } } };

static struct login_limits limits;

static void
parse(const char *text)
{
	memset(&limits, 0, sizeof(limits));
	server_limits_parse(text, &omm, &limits);
}

static void
the_row_that_names_the_user_most_closely_counts(void)
{
	parse("omm soft nofile 3\n@dbgrp - nofile 2\n* - nofile 1\n");
	CHECK_EQ(limits.soft[LOGIN_NOFILE].number, 3);
	CHECK_EQ(limits.hard[LOGIN_NOFILE].number, 2);
	parse("* hard nproc 1\n@100:200 hard nproc 2\n1000: hard nproc 3\n");
	CHECK_EQ(limits.hard[LOGIN_NPROC].number, 3);
	CHECK_EQ(limits.soft[LOGIN_NPROC].rank, 0);
	parse("* - nofile 1\n* - nofile 2\n");
	CHECK_EQ(limits.soft[LOGIN_NOFILE].number, 2);
}

static void
sizes_are_in_kilobytes_and_may_be_unlimited(void)
{
	parse("*\tsoft\tstack\t3072 # as advised\n* - memlock unlimited\n"
	      "omm - core -1\n");
	CHECK_EQ(limits.soft[LOGIN_STACK].number, 3072 * 1024);
	CHECK_EQ(limits.hard[LOGIN_MEMLOCK].number, LOGIN_UNLIMITED);
	CHECK_EQ(limits.soft[LOGIN_CORE].number, LOGIN_UNLIMITED);
}

static void
rows_of_others_and_what_is_none_are_passed_over(void)
{
	parse("# * - nofile 1\n  #omm - nofile 1\nommm - nofile 1\n"
	      "@wheel - nofile 1\n* - nofile many\n* - nofile\n"
	      "%dbgrp - nofile 1\n: - nofile 1\n1:2 - nofile 1\n");
	CHECK_EQ(limits.soft[LOGIN_NOFILE].rank, 0);
	CHECK_EQ(limits.hard[LOGIN_NOFILE].rank, 0);
}

CHECK_CASES(the_row_that_names_the_user_most_closely_counts,
    sizes_are_in_kilobytes_and_may_be_unlimited,
    rows_of_others_and_what_is_none_are_passed_over)
