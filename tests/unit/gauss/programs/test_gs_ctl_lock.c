/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/gs_ctl.h"

#include <fcntl.h>
#include <stdio.h>
#include <sys/file.h>
#include <sys/wait.h>
#include <unistd.h>

#include "gauss/instance.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static void
the_holder_is_read_from_the_kernel_s_table(void)
{
	static const char locks[] =
	    "1: FLOCK  ADVISORY  WRITE 4711 00:2a:1234 0 EOF\n"
	    "2: POSIX  ADVISORY  WRITE 4712 08:01:77 0 EOF\n"
	    "2: -> POSIX  ADVISORY  WRITE 4713 08:01:78 0 EOF\n";

	CHECK_EQ(gs_ctl_lock_holder(locks, 1234), 4711);
	CHECK_EQ(gs_ctl_lock_holder(locks, 77), 4712);
	CHECK_EQ(gs_ctl_lock_holder(locks, 78), 0);
	CHECK_EQ(gs_ctl_lock_holder(locks, 12), 0);
	CHECK_EQ(gs_ctl_lock_holder("", 12), 0);
}

/* Holds the lock as "gs_ctl VERB" does, until *ret_fd is closed. */
static pid_t
hold(const struct scratch *scratch, const char *verb, uid_t uid, int *ret_fd)
{
	char path[PATH_MAX + 16], byte;
	int begun[2], input[2], fd;
	pid_t pid;

	snprintf(path, sizeof(path), "%s/pg_ctl.lock", scratch->datadir);
	if (pipe2(begun, O_CLOEXEC) != 0 || pipe2(input, O_CLOEXEC) != 0 ||
	    (pid = fork()) < 0)
		exit(1);
	if (pid == 0) {
		fd = open(path, O_RDWR | O_CREAT, 0600);
		if (fd < 0 || flock(fd, LOCK_EX | LOCK_NB) != 0 ||
		    dup2(input[0], STDIN_FILENO) < 0 ||
		    (uid != geteuid() && setuid(uid) != 0))
			_exit(1);
		/* A shell that waits for its first command. */
		execl("/bin/sh", "gs_ctl", "-s", verb, NULL);
		_exit(1);
	}
	close(input[0]);
	*ret_fd = input[1];
	close(begun[1]);
	CHECK_EQ(read(begun[0], &byte, 1), 0);
	close(begun[0]);
	return pid;
}

static void
only_one_that_starts_the_server_is_found(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance;

	CHECK_EQ(instance_open(
		     scratch.datadir, scratch.gausshome, 0, 0, &instance, NULL),
	    OCF_SUCCESS);
	CHECK_EQ(gs_ctl_lock_starter(&instance), 0);
	for (int i = 0; i < 2; i++) {
		int fd;
		pid_t pid = hold(
		    &scratch, i == 0 ? "restart" : "build", scratch.uid, &fd);

		CHECK_EQ(gs_ctl_lock_starter(&instance), i == 0 ? pid : 0);
		close(fd);
		waitpid(pid, NULL, 0);
	}
	scratch_drop(&scratch);
}

static void
a_process_of_another_user_is_no_starter(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance;
	pid_t pid;
	int fd;

	if (geteuid() != 0) {
		scratch_drop(&scratch);
		check_skip("needs root");
	}
	CHECK_EQ(instance_open(
		     scratch.datadir, scratch.gausshome, 0, 0, &instance, NULL),
	    OCF_SUCCESS);
	pid = hold(&scratch, "start", scratch.uid + 1, &fd);
	CHECK_EQ(gs_ctl_lock_starter(&instance), 0);
	close(fd);
	waitpid(pid, NULL, 0);
	scratch_drop(&scratch);
}

/* Each lock is a line of more than 40 bytes in the kernel's table. */
static void
many_locks_do_not_hide_the_starter(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance;
	struct flock lock = { .l_type = F_WRLCK, .l_len = 1 };
	int fd, many = fileno(tmpfile());
	pid_t pid;

	CHECK_EQ(instance_open(
		     scratch.datadir, scratch.gausshome, 0, 0, &instance, NULL),
	    OCF_SUCCESS);
	pid = hold(&scratch, "start", scratch.uid, &fd);
	for (lock.l_start = 0; lock.l_start < 16000; lock.l_start += 2)
		CHECK_EQ(fcntl(many, F_SETLK, &lock), 0);
	CHECK_EQ(gs_ctl_lock_starter(&instance), pid);
	close(many);
	close(fd);
	waitpid(pid, NULL, 0);
	scratch_drop(&scratch);
}

CHECK_CASES(the_holder_is_read_from_the_kernel_s_table,
    only_one_that_starts_the_server_is_found,
    a_process_of_another_user_is_no_starter, many_locks_do_not_hide_the_starter)
