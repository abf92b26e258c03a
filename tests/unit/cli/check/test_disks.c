/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/disks.h"

#include <string.h>

#include "cli/check/findings.h"
#include "tests/unit/check.h"

static struct findings findings;

static void
decide(unsigned used_percent, bool is_read_only, uint64_t other_device)
{
	const struct disk disks[DISKS_COUNT] = {
		{ "/a", true, 1, is_read_only, used_percent },
		{ "/b", true, other_device, is_read_only, used_percent },
		{ "/c", false, 0, true, 100 },
	};

	findings.n = 0;
	decide_disks(disks, &findings);
}

static void
a_disk_is_named_before_it_is_full(void)
{
	static const struct {
		unsigned used_percent;
		bool is_read_only;
		unsigned n;
		enum severity severity;
	} rows[] = {
		{ 94, false, 0, SEVERITY_OK },
		{ 95, false, 1, SEVERITY_WARNING },
		{ 100, false, 1, SEVERITY_FAULT },
		{ 10, true, 1, SEVERITY_FAULT },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		decide(rows[i].used_percent, rows[i].is_read_only, 1);
		CHECK_EQ(findings.n, rows[i].n);
		if (findings.n == 0)
			continue;
		CHECK_EQ(findings.list[0].severity, rows[i].severity);
		CHECK_HAS(findings.list[0].what.text, "/a");
		CHECK_NE(findings.list[0].remedy[0], '\0');
	}
}

static void
directories_of_one_disk_are_one_finding(void)
{
	decide(100, false, 1);
	CHECK_EQ(findings.n, 1);
	decide(100, false, 2);
	CHECK_EQ(findings.n, 2);
}

CHECK_CASES(
    a_disk_is_named_before_it_is_full, directories_of_one_disk_are_one_finding)
