/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/owner_process.h"

#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/instance.h"
#include "gauss/owner.h"
#include "lib/account.h"
#include "lib/child.h"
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
	process_end_with(parent, SIGKILL);
}

struct owner_job {
	const struct instance *instance;
	owner_call_function *function;
	const void *argument;
	struct moment deadline;
	void *result;
	size_t size;
	pid_t parent;
};

/* Runs in the child, which keeps none of root's descriptors. */
static bool
call_as_owner(const void *context, int reply_fd)
{
	const struct owner_job *call = context;

	if (!owner_setuid_become(call->instance))
		return false;
	owner_setuid_begin(call->instance, reply_fd, call->parent);
	call->function(
	    call->instance, call->argument, call->deadline, call->result);
	return child_reply(OWNER_SETUID_FD, call->result, call->size);
}

bool
owner_call(const struct instance *instance, owner_call_function *function,
    const void *argument, struct moment deadline, void *ret_result, size_t size)
{
	const struct owner_job call = { instance, function, argument, deadline,
		ret_result, size, getpid() };

	memset(ret_result, 0, size);
	return child_call(call_as_owner, &call,
	    moment_after(deadline, OWNER_CALL_GRACE_MS), ret_result, size);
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
	/* Run in /, which always exists and is not on the data's disk. */
	ret_run->directory = "/";
	ret_run->home = instance->gausshome;
	ret_run->uid = instance->uid == geteuid() ? 0 : instance->uid;
	ret_run->gid = instance->gid;
	ret_run->deadline = deadline;
}
