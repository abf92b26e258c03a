/* SPDX-License-Identifier: GPL-2.0-or-later */
/* check_observe_vips(), with replies in the place of Pacemaker's tools. */
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "cli/check/check_cluster.h"
#include "lib/run.h"
#include "tests/unit/check.h"

#define NOWHERE "resource vip is NOT running"

/* The attributes are those of n2; "" if one was deleted. */
static struct {
	const char *fail_count, *place;
	char mark[24];
} pacemaker;

bool
run(struct run *tool, struct why *why)
{
	const char *value = "";

	(void)why;
	if (strcmp(tool->argv[0], "crm_resource") == 0) {
		strcpy(tool->output, pacemaker.place);
		return true;
	}
	if (strcmp(tool->argv[0], "attrd_updater") != 0)
		return false;
	if (strcmp(tool->argv[3], "--name=fail-count-vip#start_0") == 0)
		value = pacemaker.fail_count;
	else if (strcmp(tool->argv[3], "--name=vip-failed") == 0)
		value = pacemaker.mark;
	snprintf(tool->output, sizeof(tool->output),
	    "name=\"any\" host=\"n1\" value=\"\"\n"
	    "name=\"any\" host=\"n2\" value=\"%s\"\n",
	    value);
	return true;
}

static bool
has_failed(const char *fail_count, int mark_age_s, const char *place)
{
	static struct check_cluster cluster;

	cluster.cib.nvips = 1;
	strcpy(cluster.cib.vips[0].name, "vip");
	pacemaker.fail_count = fail_count;
	pacemaker.place = place;
	snprintf(pacemaker.mark, sizeof(pacemaker.mark), "%lld",
	    (long long)time(NULL) - mark_age_s);
	check_observe_vips(&cluster);
	return cluster.vip_has_failed[0];
}

static void
an_old_failure_does_not_explain_a_stopped_address(void)
{
	CHECK(!has_failed("", 3600, NOWHERE));
	CHECK(!has_failed("0", 3600, NOWHERE));
}

/* Without failure-timeout, Pacemaker never repeats the start. */
static void
a_failure_counts_until_pacemaker_clears_it(void)
{
	CHECK(has_failed("INFINITY", 3600, NOWHERE));
	CHECK(has_failed("1", 3600, NOWHERE));
}

static void
a_failure_counts_while_the_start_is_repeated(void)
{
	CHECK(has_failed("", 65, NOWHERE));
}

static void
an_address_on_another_node_has_not_failed(void)
{
	CHECK(!has_failed("INFINITY", 1, "resource vip is running on: n1"));
}

CHECK_CASES(an_old_failure_does_not_explain_a_stopped_address,
    a_failure_counts_until_pacemaker_clears_it,
    a_failure_counts_while_the_start_is_repeated,
    an_address_on_another_node_has_not_failed)
