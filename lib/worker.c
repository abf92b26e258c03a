/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/worker.h"

#include <errno.h>
#include <signal.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "lib/file.h"
#include "lib/process.h"
#include "lib/why.h"

pid_t
worker_fork(void (*child_main)(int fd), int *ret_fd)
{
	sigset_t all, former;
	int ends[2];
	pid_t pid;

	*ret_fd = -1;
	if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends) != 0)
		return -1;
	sigfillset(&all);
	sigprocmask(SIG_SETMASK, &all, &former);
	pid = fork();
	if (pid == 0)
		child_main(ends[1]);
	sigprocmask(SIG_SETMASK, &former, NULL);
	file_close(&ends[1]);
	if (pid < 0)
		file_close(&ends[0]);
	*ret_fd = ends[0];
	return pid;
}

/*
 * The arguments of worker_start() for child_main(), which runs in the forked
 * child.
 */
static struct {
	const char *name;
	void (*serve)(int fd);
	pid_t parent;
} next;

static void
child_main(int fd)
{
	process_end_with(next.parent, SIGKILL);
	(void)prctl(PR_SET_NAME, next.name);
	if (dup2(fd, 3) < 0)
		_exit(0);
	process_close_from(4);
	process_reset_signals();
	next.serve(3);
	_exit(0);
}

bool
worker_start(const char *name, void (*serve)(int fd), int *ret_fd,
    pid_t *ret_pid, struct why *why)
{
	next.name = name;
	next.serve = serve;
	next.parent = getpid();
	*ret_pid = worker_fork(child_main, ret_fd);
	if (*ret_pid < 0)
		why_set(why, "no process for %s: %s", name, strerror(errno));
	return *ret_pid >= 0;
}

void
worker_stop(int *fd, pid_t *pid)
{
	if (*fd < 0)
		return;
	close(*fd);
	*fd = -1;
	(void)kill(*pid, SIGKILL);
	while (waitpid(*pid, NULL, 0) < 0 && errno == EINTR)
		;
}

bool
worker_send(int fd, const void *message, size_t nmessage)
{
	return fd >= 0 && send(fd, message, nmessage,
			      MSG_DONTWAIT | MSG_NOSIGNAL) == (ssize_t)nmessage;
}

enum worker_result
worker_receive(int fd, void *ret_message, size_t nmessage)
{
	ssize_t n;

	if (fd < 0)
		return WORKER_GONE;
	n = recv(fd, ret_message, nmessage, MSG_DONTWAIT);
	if (n == (ssize_t)nmessage)
		return WORKER_MESSAGE;
	if (n < 0 && (errno == EAGAIN || errno == EINTR))
		return WORKER_NOTHING;
	return WORKER_GONE;
}
