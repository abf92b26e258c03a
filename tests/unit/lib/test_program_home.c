/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/run.h"

#include <unistd.h>

#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

/* No account of /etc/passwd has it. */
enum { ARCHIVE_UID = 2147480001 };

static void
another_accounts_programs_are_not_run(void)
{
	struct scratch scratch = scratch_make();
	struct foreign_file stranger = { .uid = 0 };

	CHECK(run_home_is_safe(
	    scratch.gausshome, "gs_ctl", scratch.uid, &stranger));
	CHECK(!run_home_is_safe(
	    scratch.gausshome, "gs_ctl", scratch.uid + 1, &stranger));
	CHECK_EQ(stranger.uid, scratch.uid);
	CHECK_STR(stranger.path, scratch.gausshome);
	scratch_drop(&scratch);
}

static void
an_archives_user_id_without_an_account_is_accepted(void)
{
	struct scratch scratch = scratch_make();
	struct foreign_file stranger;

	if (geteuid() == 0)
		CHECK_EQ(chown(scratch.gausshome, ARCHIVE_UID, (gid_t)-1), 0);
	CHECK(run_home_is_safe(
	    scratch.gausshome, "gs_ctl", scratch.uid, &stranger));
	scratch_drop(&scratch);
}

CHECK_CASES(another_accounts_programs_are_not_run,
    an_archives_user_id_without_an_account_is_accepted)
