/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/failover.h"

#include <poll.h>

#include "gauss/instance.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static struct instance instance;
static struct failover failover;
static struct why why;

static struct scratch
scratch_with(const char *gs_ctl)
{
	struct scratch scratch = scratch_make();

	scratch_program(&scratch, "gs_ctl", gs_ctl);
	CHECK_EQ(instance_open(
		     scratch.datadir, scratch.gausshome, 0, 0, &instance, &why),
	    OCF_SUCCESS);
	return scratch;
}

static void
drop(const struct scratch *scratch)
{
	(void)unlink(failover.child.output_path);
	scratch_drop(scratch);
}

static struct moment
soon(void)
{
	return moment_after(moment_now(), 5000);
}

static void
where_no_server_can_be_told_gs_ctl_is_asked(void)
{
	struct scratch scratch = scratch_with(
	    "#!/bin/sh\n: > \"$3/failover\"; echo \"$1 $5\" > \"$3/call\"\n"
	    "echo 'server is not running'; exit 1\n");

	CHECK(failover_begin(&instance, 7, soon(), &failover, &why));
	for (int i = 0; i < 500 && failover_is_under_way(&failover); i++)
		(void)poll(NULL, 0, 10);
	CHECK(scratch_has(&scratch, "call"));
	CHECK(!failover_insist(&failover, &why));
	CHECK_HAS(why.text, "server is not running");
	failover_end(&failover);
	CHECK(!scratch_has(&scratch, "failover"));
	drop(&scratch);
}

static void
no_term_is_none(void)
{
	struct scratch scratch = scratch_with("#!/bin/sh\n: > \"$3/call\"\n");

	CHECK(!failover_begin(&instance, 0, soon(), &failover, &why));
	CHECK_HAS(why.text, "0 is no term");
	failover_end(&failover);
	CHECK(!scratch_has(&scratch, "call"));
	CHECK(!scratch_has(&scratch, "term_file"));
	drop(&scratch);
}

CHECK_CASES_WITH(check_need_root, NULL,
    where_no_server_can_be_told_gs_ctl_is_asked, no_term_is_none)
