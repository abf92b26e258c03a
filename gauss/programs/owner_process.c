/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/owner_process.h"

#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "gauss/instance.h"
#include "gauss/owner.h"
#include "lib/account.h"
#include "lib/process.h"
#include "lib/run.h"

/* Closes all descriptors except the socket and stderr, to which a sanitizer or
 * the C library may write. */
static void
keep_only(int socket_fd)
{
	int null_fd = open("/dev/null", O_RDWR | O_CLOEXEC);

	if (null_fd < 0 || dup2(null_fd, STDIN_FILENO) < 0 ||
	    dup2(null_fd, STDOUT_FILENO) < 0 ||
	    dup2(socket_fd, OWNER_SETUID_FD) < 0)
		_exit(1);
	process_close_from(OWNER_SETUID_FD + 1);
}

/* Becomes the owner for good. Changes the real user too, because the child
 * never needs root's rights again. */
static void
become_owner(const struct instance *instance)
{
	struct sched_param normal = { 0 };

	/* The daemon may have real-time priority, which a database client does
	 * not need. */
	(void)sched_setscheduler(0, SCHED_OTHER, &normal);
	umask(077);
	if (chdir("/") != 0)
		_exit(1);
	if (geteuid() != 0)
		return;
	process_end_oom_protection();
	if (!account_set_groups(instance->owner, instance->gid) ||
	    setresuid(instance->uid, instance->uid, instance->uid) != 0)
		_exit(1);
}

/* Makes this process end together with its parent. Must be called after the
 * change of user, which resets PR_SET_PDEATHSIG. */
static void
end_with(pid_t parent)
{
	prctl(PR_SET_PDEATHSIG, (unsigned long)SIGKILL);
	if (getppid() != parent)
		_exit(0);
}

bool
owner_setuid_become(const struct instance *instance)
{
	const struct account_groups *groups;

	if (geteuid() != 0)
		return true;
	if (instance->uid == 0) {
		errno = EPERM;
		return false;
	}
	groups = owner_groups(instance);
	return setgroups(groups->count, groups->gids) == 0 &&
	       setresgid(instance->gid, instance->gid, instance->gid) == 0 &&
	       setresuid(instance->uid, instance->uid, instance->uid) == 0;
}

void
owner_setuid_begin(const struct instance *instance, int socket_fd, pid_t parent)
{
	/* Remove the daemon's signal handlers, which write into the daemon's
	 * pipes. */
	process_reset_signals();
	keep_only(socket_fd);
	become_owner(instance);
	end_with(parent);
}

/* For a function that returns just at its deadline. */
#define GRACE_MS 300

static bool
receive_result(int fd, struct moment until, char *ret_bytes, size_t size)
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
	has_replied = child > 0 &&
		      receive_result(fds[0], moment_after(deadline, GRACE_MS),
			  ret_result, size);
	close(fds[0]);
	if (child > 0)
		end_child(child, has_replied);
	if (!has_replied)
		memset(ret_result, 0, size);
	return has_replied;
}

void
owner_run_prepare(const struct instance *instance, const char *argv[],
    struct moment deadline, char ret_program[OWNER_RUN_PROGRAM_MAX],
    struct run *ret_run)
{
	snprintf(ret_program, OWNER_RUN_PROGRAM_MAX, "%s/bin/%s",
	    instance->gausshome, argv[0]);
	argv[0] = ret_program;
	memset(ret_run, 0, sizeof(*ret_run));
	ret_run->argv = argv;
	ret_run->env = instance_environment(instance);
	/* always exists, and is not on the data's disk */
	ret_run->directory = "/";
	ret_run->home = instance->gausshome;
	ret_run->uid = instance->uid == geteuid() ? 0 : instance->uid;
	ret_run->gid = instance->gid;
	ret_run->deadline = deadline;
}
