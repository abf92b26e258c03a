/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/owner_process.h"

#include <fcntl.h>

#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

struct rights {
	uid_t uids[3];
	gid_t gids[3];
	bool has_descriptor;
};

static void
find_rights(const struct instance *instance, const void *fd,
    struct moment deadline, void *ret_rights)
{
	struct rights *rights = ret_rights;

	(void)instance;
	(void)deadline;
	getresuid(&rights->uids[0], &rights->uids[1], &rights->uids[2]);
	getresgid(&rights->gids[0], &rights->gids[1], &rights->gids[2]);
	rights->has_descriptor = fcntl(*(const int *)fd, F_GETFD) >= 0;
}

static void
hang(const struct instance *instance, const void *unused,
    struct moment deadline, void *ret_number)
{
	(void)instance;
	(void)unused;
	(void)deadline;
	*(int *)ret_number = 7;
	pause();
}

static void
the_child_is_the_owner_for_good(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = scratch_instance(&scratch);
	struct moment deadline = moment_after(moment_now(), 10000);
	int fd = fcntl(STDOUT_FILENO, F_DUPFD, 20);
	struct rights rights;

	CHECK(owner_call(
	    &instance, find_rights, &fd, deadline, &rights, sizeof(rights)));
	for (int i = 0; i < 3; i++)
		CHECK(IS_EQ(rights.uids[i], scratch.uid) &&
		      (IS_NE(geteuid(), 0) ||
			  IS_EQ(rights.gids[i], scratch.gid)));
	CHECK(!rights.has_descriptor);
	instance.uid = 0;
	CHECK(IS_NE(geteuid(), 0) || !owner_call(&instance, find_rights, &fd,
					 deadline, &rights, sizeof(rights)));
	close(fd);
	scratch_drop(&scratch);
}

static void
a_child_that_hangs_gives_no_result(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = scratch_instance(&scratch);
	int number = 1;

	CHECK(!owner_call(
	    &instance, hang, NULL, moment_now(), &number, sizeof(number)));
	CHECK_EQ(number, 0);
	scratch_drop(&scratch);
}

CHECK_CASES(the_child_is_the_owner_for_good, a_child_that_hangs_gives_no_result)
