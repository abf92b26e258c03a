/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/child.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "lib/file.h"
#include "lib/process.h"

#define FIRST_FD 3 /* after stdin, stdout and stderr */

/*
 * Interval between calls of waitpid() after the child's pipe has closed. A
 * process closes its descriptors shortly before it can be reaped.
 */
#define REAP_POLL_NS 100000

/* In a child: replaces stdin, stdout and stderr with /dev/null. */
static void
silence(void)
{
	for (int fd = 0; fd < FIRST_FD; fd++)
		close(fd);
	if (open("/dev/null", O_RDWR) != 0 || dup(0) < 0 || dup(0) < 0)
		_exit(1);
}

/* In a child: returns a copy of fd with a number from `least` on. */
static int
copy_above(int fd, int least)
{
	int copy = fcntl(fd, F_DUPFD_CLOEXEC, least);

	if (copy < 0)
		_exit(1);
	return copy;
}

static void __attribute__((noreturn))
run_function(child_function *function, const void *context, const int ends[2])
{
	/*
	 * Move the pipe above stderr. It may have a number from 0 to 2 if the
	 * caller has closed those, and silence() would then close it.
	 */
	int reply_fd = copy_above(ends[1], FIRST_FD);

	close(ends[0]);
	close(ends[1]);
	silence();
	_exit(function(context, reply_fd) ? 0 : 1);
}

bool
child_start(
    child_function *function, const void *context, struct child *ret_child)
{
	int ends[2];

	*ret_child = (struct child){ .pid = -1, .fd = -1 };
	if (pipe2(ends, O_CLOEXEC) != 0)
		return false;
	ret_child->pid = fork();
	if (ret_child->pid == 0)
		run_function(function, context, ends);
	file_close(&ends[1]);
	if (ret_child->pid < 0)
		file_close(&ends[0]);
	ret_child->fd = ends[0];
	return ret_child->pid > 0;
}

bool
child_reply(int reply_fd, const void *reply, size_t size)
{
	return file_write_all(reply_fd, reply, size);
}

bool
child_receive(const struct child *child, struct moment deadline,
    void *ret_reply, size_t size)
{
	char *at = ret_reply;

	if (child->fd < 0)
		return false;
	while (size > 0) {
		ssize_t n = file_read_until(child->fd, deadline, at, size);

		if (n <= 0)
			return false;
		at += n;
		size -= (size_t)n;
	}
	return true;
}

static bool
is_reaped(struct child *child)
{
	int status = 1;

	if (child->pid > 0 && waitpid(child->pid, &status, WNOHANG) != 0) {
		child->pid = -1;
		child->has_succeeded = status == 0;
		file_close(&child->fd);
	}
	return child->pid < 0;
}

bool
child_wait(struct child *child, struct moment deadline)
{
	const struct timespec interval = { .tv_nsec = REAP_POLL_NS };
	char dropped[512];

	while (!is_reaped(child)) {
		if (moment_left_ms(deadline, moment_now()) == 0)
			return false;
		if (child->fd < 0)
			(void)nanosleep(&interval, NULL);
		else if (file_read_until(child->fd, deadline, dropped,
			     sizeof(dropped)) == 0)
			file_close(&child->fd);
	}
	return true;
}

void
child_abandon(struct child *child)
{
	file_close(&child->fd);
	child->pid = -1;
}

void
child_end(struct child *child)
{
	if (child->pid > 0)
		(void)kill(child->pid, SIGKILL);
	if (!child_wait(child, moment_after(moment_now(), CHILD_KILL_MS)))
		child_abandon(child);
}

bool
child_call(child_function *function, const void *context,
    struct moment deadline, void *ret_reply, size_t size)
{
	struct child child;
	bool has_replied = child_start(function, context, &child) &&
			   child_receive(&child, deadline, ret_reply, size);

	child_end(&child);
	if (!has_replied)
		memset(ret_reply, 0, size);
	return has_replied;
}

/* Moves the descriptors to the numbers from FIRST_FD on, and closes all
 * others. */
static void
keep_only(int *const keep[], unsigned nkeep)
{
	int end = FIRST_FD + (int)nkeep;

	/* Copy them to higher numbers first, so that none is overwritten. */
	for (unsigned i = 0; i < nkeep; i++)
		*keep[i] = copy_above(*keep[i], end);
	for (unsigned i = 0; i < nkeep; i++) {
		*keep[i] = dup3(*keep[i], FIRST_FD + (int)i, O_CLOEXEC);
		if (*keep[i] < 0)
			_exit(1);
	}
	process_close_from(end);
}

/*
 * Runs in the first child of a double fork: forks again, and exits with 0 or
 * the errno. Returns only in the second child. The process name is set before
 * the fork, so that it is in effect when child_detach() returns to its caller.
 */
static void
fork_orphan(const char *name)
{
	pid_t pid;

	if (name != NULL)
		(void)prctl(PR_SET_NAME, name);
	pid = chdir("/") == 0 ? fork() : -1;
	if (pid != 0)
		_exit(pid > 0 ? 0 : errno);
	(void)setsid();
}

int
child_detach(const char *name, int *const keep[], unsigned nkeep)
{
	sigset_t all, former;
	int status = 0, error;
	pid_t pid;

	/* None of the caller's signal handlers may run in a child. */
	sigfillset(&all);
	sigprocmask(SIG_SETMASK, &all, &former);
	pid = fork();
	if (pid == 0) {
		fork_orphan(name);
		keep_only(keep, nkeep);
		silence();
		return 0;
	}
	error = pid < 0 ? errno : 0;
	/* If the caller ignores SIGCHLD, the status is lost and stays 0. */
	if (pid > 0 && waitpid(pid, &status, 0) == pid)
		error = WIFEXITED(status) ? WEXITSTATUS(status) : ECHILD;
	sigprocmask(SIG_SETMASK, &former, NULL);
	errno = error;
	return error == 0 ? 1 : -1;
}
