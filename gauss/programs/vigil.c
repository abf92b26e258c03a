/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/vigil.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "gauss/programs/proc_stat.h"
#include "lib/inherited.h"

#define LOOK_MS 10

/* Descriptors of the helper process, which closes all others. */
enum { DIRECTORY_FD, PIPE_FD, NFDS };

/*
 * Returns true if the process has ended. An open directory in /proc stays bound
 * to its process: it has no files after the process has exited, even if the pid
 * is reused. A zombie counts as ended only if none of its threads is left. If
 * the file cannot be read for another reason, the process counts as alive.
 */
static bool
has_ended(int directory)
{
	char text[1024];
	struct proc_stat stat;
	int fd = openat(directory, "stat", O_RDONLY | O_CLOEXEC);
	ssize_t n = fd < 0 ? -1 : read(fd, text, sizeof(text) - 1);
	int error = errno;

	if (fd >= 0)
		close(fd);
	if (n < 0)
		return error == ENOENT || error == ESRCH;
	text[n] = '\0';
	return proc_stat_parse(text, &stat) &&
	       strchr("ZXx", stat.state) != NULL && stat.nthreads <= 1;
}

/* Runs in the helper process until the watched process has ended. The helper
 * holds no output, directory or terminal open. All signals but SIGKILL are
 * blocked in it. */
static void __attribute__((noreturn)) look_on(int directory, int pipe_fd)
{
	struct pollfd listener = { .fd = PIPE_FD };

	directory = fcntl(directory, F_DUPFD, NFDS);
	pipe_fd = fcntl(pipe_fd, F_DUPFD, NFDS);
	if (directory < 0 || pipe_fd < 0 || dup2(directory, DIRECTORY_FD) < 0 ||
	    dup2(pipe_fd, PIPE_FD) < 0 || chdir("/") != 0)
		_exit(1);
	inherited_close_from(NFDS);
	(void)setsid();
	(void)prctl(PR_SET_NAME, "gaussha-waitpid");
	/* An event on the pipe means that the caller has closed the other
	 * end. */
	while (!has_ended(DIRECTORY_FD) && poll(&listener, 1, LOOK_MS) <= 0)
		;
	_exit(0);
}

/* Starts the helper process with all signals blocked, so that it does not run
 * the caller's signal handlers. */
static bool
begin(int directory, int pipe_fd)
{
	sigset_t all, former;
	pid_t child, ended;
	int status = 1;

	sigfillset(&all);
	sigprocmask(SIG_SETMASK, &all, &former);
	child = fork();
	if (child == 0) {
		pid_t grandchild = fork();

		if (grandchild == 0)
			look_on(directory, pipe_fd);
		_exit(grandchild > 0 ? 0 : 1);
	}
	do
		ended = child < 0 ? -1 : waitpid(child, &status, 0);
	while (ended < 0 && child > 0 && errno == EINTR);
	sigprocmask(SIG_SETMASK, &former, NULL);
	return ended > 0 && status == 0;
}

int
vigil_open(pid_t pid)
{
	char path[32];
	int directory, ends[2];
	bool begun;

	snprintf(path, sizeof(path), "/proc/%d", (int)pid);
	directory = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (directory < 0) {
		errno = errno == ENOENT ? ESRCH : errno;
		return -1;
	}
	if (pipe2(ends, O_CLOEXEC) != 0) {
		close(directory);
		return -1;
	}
	begun = begin(directory, ends[1]);
	close(directory);
	close(ends[1]);
	if (begun)
		return ends[0];
	close(ends[0]);
	errno = EAGAIN;
	return -1;
}
