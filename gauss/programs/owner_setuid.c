/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/owner_setuid.h"

#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <sched.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/instance.h"
#include "gauss/owner_groups.h"
#include "lib/account.h"
#include "lib/inherited.h"
#include "lib/scheduling.h"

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
	inherited_close_from(OWNER_SETUID_FD + 1);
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
	scheduling_end_oom_protection();
	if (!account_take_groups(instance->owner, instance->gid) ||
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
	inherited_signals_reset();
	keep_only(socket_fd);
	become_owner(instance);
	end_with(parent);
}
