/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/owner_call.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "gauss/programs/owner_setuid.h"

/* For a function that returns just at its deadline. */
#define GRACE_MS 300

static bool
receive(int fd, struct moment until, char *ret_bytes, size_t size)
{
	struct pollfd poll_fd = { .fd = fd, .events = POLLIN };

	while (size > 0) {
		ssize_t n =
		    poll(&poll_fd, 1, (int)moment_left_ms(until, moment_now()));

		if (n > 0)
			n = read(fd, ret_bytes, size);
		if (n < 0 && errno == EINTR)
			continue;
		if (n <= 0)
			return false;
		ret_bytes += n;
		size -= (size_t)n;
	}
	return true;
}

/* The child keeps none of root's descriptors. Pacemaker also reads an agent's
 * stderr, for the reason of a failure. */
static void
prepare_child(const struct instance *instance, int result_fd, pid_t parent)
{
	if (!owner_setuid_become(instance))
		_exit(1);
	owner_setuid_begin(instance, result_fd, parent);
	if (dup2(STDOUT_FILENO, STDERR_FILENO) < 0)
		_exit(1);
}

/* A child that is blocked on a dead disk does not end when it is killed. */
static void
end_child(pid_t child, bool has_replied)
{
	struct moment until = moment_after(moment_now(), GRACE_MS);

	(void)kill(child, SIGKILL);
	while (waitpid(child, NULL, has_replied ? 0 : WNOHANG) == 0 &&
	       moment_left_ms(until, moment_now()) > 0)
		(void)poll(NULL, 0, 1);
}

bool
owner_call(const struct instance *instance, owner_call_function *function,
    const void *argument, struct moment deadline, void *ret_result, size_t size)
{
	pid_t parent = getpid(), child;
	bool has_replied;
	int fds[2];

	memset(ret_result, 0, size);
	if (pipe2(fds, O_CLOEXEC) != 0)
		return false;
	child = fork();
	if (child == 0) {
		prepare_child(instance, fds[1], parent);
		function(instance, argument, deadline, ret_result);
		_exit(
		    write(OWNER_SETUID_FD, ret_result, size) != (ssize_t)size);
	}
	close(fds[1]);
	has_replied =
	    child > 0 &&
	    receive(fds[0], moment_after(deadline, GRACE_MS), ret_result, size);
	close(fds[0]);
	if (child > 0)
		end_child(child, has_replied);
	if (!has_replied)
		memset(ret_result, 0, size);
	return has_replied;
}
