/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/vip/background.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "lib/await.h"
#include "lib/child.h"
#include "lib/file.h"
#include "lib/ip.h"
#include "lib/own_files.h"
#include "lib/process.h"
#include "lib/process_watch.h"
#include "lib/why.h"
#include "protocol/files.h"
#include "protocol/tcp_list.h"

int
background_start(const char *name, unsigned lifetime_s, int *const keep[],
    unsigned nkeep, struct why *why)
{
	int side = child_detach(name, keep, nkeep);

	if (side < 0)
		why_set(why, "cannot start a process: %s", strerror(errno));
	if (side == 0) {
		process_reset_signals();
		alarm(lifetime_s);
	}
	return side;
}

#define AGAIN_MS 2

static int
open_lock_file(const struct ip *ip)
{
	char text[IP_TEXT_MAX],
	    path[sizeof(OWN_DIRECTORY_RUN) + 8 + IP_TEXT_MAX];

	(void)own_directory_make(OWN_DIRECTORY_RUN);
	snprintf(path, sizeof(path), OWN_DIRECTORY_RUN "/" RUN_PREFIX_VIP "%s",
	    ip_text(ip, text));
	return open(
	    path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK, 0600);
}

void
background_create_lock(const struct ip *ip)
{
	int fd = open_lock_file(ip);

	if (fd >= 0)
		close(fd);
}

/* Polls for the lock, because flock() has no timeout. */
static enum address_lock
lock(int fd, struct moment until)
{
	while (flock(fd, LOCK_EX | LOCK_NB) != 0) {
		if (errno != EWOULDBLOCK && errno != EINTR)
			return ADDRESS_LOCK_IMPOSSIBLE;
		if (!await_again(until, AGAIN_MS))
			return ADDRESS_LOCK_BUSY;
	}
	return ADDRESS_LOCK_OURS;
}

enum address_lock
background_lock_address(const struct ip *ip, struct moment until, int *ret_fd)
{
	*ret_fd = open_lock_file(ip);
	return *ret_fd < 0 ? ADDRESS_LOCK_IMPOSSIBLE : lock(*ret_fd, until);
}

void
background_unlock_address(int fd)
{
	if (fd >= 0)
		close(fd);
}

#define KILL_POLL_MS 1

/*
 * Results of find_holder() other than a pid. UNKNOWN is a process in another
 * pid namespace.
 */
enum { NO_PROCESS = 0, UNKNOWN = -1 };

static pid_t
find_holder(int fd)
{
	struct flock lock = { .l_type = F_WRLCK, .l_whence = SEEK_SET };

	if (fcntl(fd, F_GETLK, &lock) != 0 || lock.l_type == F_UNLCK)
		return NO_PROCESS;
	return lock.l_pid > 0 ? lock.l_pid : UNKNOWN;
}

/* Opens the pidfd before the last check, so that the signal cannot hit a new
 * process with the same pid. */
static void
kill_holder(int fd, pid_t pid)
{
	SCOPED_FD pidfd = process_open_pidfd(pid);

	if (find_holder(fd) == pid)
		(void)process_signal(pidfd, pid, SIGKILL);
}

bool
background_kill(int lock_fd, struct moment until)
{
	for (;;) {
		pid_t pid = find_holder(lock_fd);

		if (pid == NO_PROCESS)
			return true;
		if (pid != UNKNOWN)
			kill_holder(lock_fd, pid);
		if (!await_again(until, KILL_POLL_MS))
			return false;
	}
}

bool
background_register(int lock_fd, struct moment until)
{
	struct flock lock = { .l_type = F_WRLCK, .l_whence = SEEK_SET };

	if (!background_kill(lock_fd, until) ||
	    fcntl(lock_fd, F_SETLK, &lock) != 0)
		return false;
	/* The parent shares this open file, so its lock is released as well. */
	return flock(lock_fd, LOCK_UN) == 0;
}
