/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The lock on one node.  tests/cluster/commands/test_cluster_lock.py has
 * several. */
#include "cli/remote/cluster_lock.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cli/remote/remote_commands.h"
#include "lib/own_files.h"
#include "lib/why.h"
#include "tests/unit/check.h"

static struct why why;

/* Returns a process that has called the function, and stays. */
static pid_t
start(bool (*take)(void))
{
	int ends[2];
	char is_taken = 0;
	pid_t pid;

	CHECK_EQ(pipe(ends), 0);
	pid = fork();
	if (pid == 0) {
		is_taken = (char)take();
		if (write(ends[1], &is_taken, 1) == 1)
			pause();
		_exit(1);
	}
	CHECK(read(ends[0], &is_taken, 1) == 1 && is_taken);
	close(ends[0]);
	close(ends[1]);
	return pid;
}

static void
end(pid_t pid)
{
	CHECK(kill(pid, SIGKILL) == 0 && waitpid(pid, NULL, 0) == pid);
}

static bool
take_for_undo(void)
{
	return cluster_lock_take("adopt --undo", LOCK_NODE, &why);
}

static bool
take_as_0_6_0(void)
{
	struct flock whole = { .l_type = F_WRLCK, .l_whence = SEEK_SET };

	return fcntl(open(OWN_DIRECTORY_RUN "/nodes.lock", O_WRONLY | O_CREAT,
			 0600),
		   F_OFD_SETLK, &whole) == 0;
}

static void
the_second_command_is_told_of_the_first_until_that_is_killed(void)
{
	pid_t first = start(take_for_undo);
	char holder[64];

	snprintf(holder, sizeof(holder), "(adopt --undo, process %d, since 2",
	    (int)first);
	CHECK(cluster_lock_is_taken());
	CHECK(!cluster_lock_take("set", LOCK_NODE, &why));
	CHECK_HAS(why.text, holder);
	CHECK_HAS(why.text, ") runs on this node: wait until it ends");
	end(first);
	CHECK(!cluster_lock_is_taken());
	CHECK(cluster_lock_take("set", LOCK_NODE, &why));
}

static bool
shares_lock(void)
{
	return !cluster_lock_is_taken() && take_for_undo();
}

static bool
is_locked_out(void)
{
	return setenv("GAUSSHA_LOCK_HOLDER", "1", 1) == 0 && !take_for_undo();
}

static void
a_command_and_its_children_share_the_lock(void)
{
	CHECK(cluster_lock_take("create", LOCK_NODE, &why));
	CHECK(shares_lock());
	end(start(shares_lock));
	end(start(is_locked_out));
}

/* A server or a guard that the command has started may run for ever. */
static bool
take_and_fork(void)
{
	if (!take_for_undo())
		return false;
	if (fork() == 0) {
		(void)poll(NULL, 0, 3000);
		_exit(0);
	}
	return true;
}

static void
a_child_that_outlives_the_command_does_not_keep_the_lock(void)
{
	end(start(take_and_fork));
	CHECK(!cluster_lock_is_taken());
}

static bool
take_for_survive(void)
{
	return cluster_lock_take("survive", LOCK_EMERGENCY, &why);
}

static void
an_emergency_is_not_blocked_but_blocks_others(void)
{
	pid_t holder = start(take_for_survive);

	CHECK(!take_for_undo());
	end(holder);
	holder = start(take_for_undo);
	CHECK(take_for_survive());
	end(start(shares_lock));
	end(holder);
}

static bool
fails_as_0_6_0(void)
{
	return !take_as_0_6_0();
}

/* The file still names an earlier holder. */
static void
release_0_6_0_has_the_same_lock(void)
{
	pid_t holder = start(take_for_undo);

	end(start(fails_as_0_6_0));
	end(holder);
	holder = start(take_as_0_6_0);
	CHECK(!take_for_undo());
	CHECK_HAS(why.text,
	    "another gaussha command runs on this node: wait until it ends");
	end(holder);
}

/* A command may still run when its package is upgraded. */
static bool
take_as_0_7_0(void)
{
	struct flock held = { .l_type = F_WRLCK, .l_len = 2 };
	int fd = open(OWN_DIRECTORY_RUN "/nodes.lock",
	    O_WRONLY | O_CREAT | O_TRUNC, 0600);

	return dprintf(fd, "4711 1700000000 upgrade --archive\n") > 0 &&
	       fcntl(fd, F_SETLK, &held) == 0;
}

static void
a_holder_of_release_0_7_0_is_named(void)
{
	pid_t holder = start(take_as_0_7_0);

	CHECK(!take_for_undo());
	CHECK_HAS(
	    why.text, "(upgrade --archive, process 4711, since 2023-11-1");
	end(holder);
}

CHECK_CASES_WITH(check_need_root, NULL, a_holder_of_release_0_7_0_is_named,
    the_second_command_is_told_of_the_first_until_that_is_killed,
    a_command_and_its_children_share_the_lock,
    a_child_that_outlives_the_command_does_not_keep_the_lock,
    an_emergency_is_not_blocked_but_blocks_others,
    release_0_6_0_has_the_same_lock)
