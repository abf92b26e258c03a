/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/arguments.h"
#include "cli/subcommand.h"
#include "tests/unit/walk.h"

static int
type(void *path)
{
	const struct arguments arguments = {
		.operand = "delete", .second = path, .yes = true
	};

	return command_copy(&arguments);
}

/* Returns the exit status, and checks that nothing was done. /tmp stands for
 * the data directory. */
static int
delete_missing(const char *name)
{
	char path[128];
	const struct walk walk = { path, sizeof(path), .type = type };
	int status;

	snprintf(path, sizeof(path), "/%s", name);
	status = walk_once(&walk);
	CHECK_EQ(walk_state.shared->npoints, 0);
	CHECK_HAS(walk_said, "nothing was deleted: no copy /");
	CHECK_HAS(walk_said, "on this node; gaussha copy list shows");
	return status;
}

static void
deleting_a_copy_that_is_gone_succeeds(void)
{
	CHECK_EQ(delete_missing("tmp.before-20260131-120000"), 0);
	CHECK_EQ(delete_missing("tmp.before-20260131-120000/"), 0);
	CHECK_EQ(delete_missing("tmp.gaussha-restore"), 0);
}

static void
deleting_what_could_be_no_copy_fails(void)
{
	CHECK_EQ(delete_missing("nonexistent"), 1);
	CHECK_EQ(delete_missing("nonexistent.before-20260131-120000"), 1);
	CHECK_EQ(delete_missing("tmp.before-20260131"), 1);
}

CHECK_CASES(
    deleting_a_copy_that_is_gone_succeeds, deleting_what_could_be_no_copy_fails)
