/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/process_watch.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "lib/child.h"
#include "lib/file.h"
#include "lib/proc_table.h"

/*
 * An exit watch replaces pidfd on kernels before Linux 5.3.
 *
 * A helper process checks /proc every 10 ms until the watched process has
 * exited. It is not a child of the caller, and exits when the caller closes the
 * descriptor.
 */

#define LOOK_MS 10

/*
 * Returns true if the process has ended. An open directory in /proc stays bound
 * to its process: it has no files after the process has exited, even if the pid
 * is reused. A zombie counts as ended only if none of its threads is left. If
 * the file cannot be read for another reason, the process counts as alive.
 */
static bool
has_ended(int directory)
{
	SCOPED_FD fd = openat(directory, "stat", O_RDONLY | O_CLOEXEC);
	struct proc_stat stat;
	char text[1024];

	if (fd < 0 || file_read_all(fd, text, sizeof(text)) < 0)
		return errno == ENOENT || errno == ESRCH;
	return proc_stat_parse(text, &stat) &&
	       strchr("ZXx", stat.state) != NULL && stat.nthreads <= 1;
}

/* Starts the helper process, which exits when the watched process has ended. */
static bool
start_exit_watch(int directory, int pipe_fd)
{
	struct pollfd listener = { .fd = pipe_fd };
	int *const keep[] = { &directory, &listener.fd };
	int side = child_detach("gaussha-waitpid", keep, 2);

	if (side != 0)
		return side > 0;
	/*
	 * An event on the pipe means that the process which requested the watch
	 * has closed its end.
	 */
	while (!has_ended(directory) && poll(&listener, 1, LOOK_MS) <= 0)
		;
	_exit(0);
}

/*
 * The descriptor also becomes readable if the helper process is killed, so a
 * caller that depends on the process's death must check again.
 */
static int
open_exit_watch(pid_t pid)
{
	SCOPED_FD directory = file_open_dir(PROC_PATH(pid, ""));
	int ends[2];

	if (directory < 0 && errno == ENOENT)
		errno = ESRCH;
	if (directory < 0 || pipe2(ends, O_CLOEXEC) != 0)
		return -1;
	if (!start_exit_watch(directory, ends[1]))
		file_close(&ends[0]);
	file_close(&ends[1]);
	return ends[0];
}

/* These calls exist since Linux 5.3; a build host may have older headers. */
#ifndef SYS_pidfd_send_signal
#define SYS_pidfd_send_signal 424
#endif
#ifndef SYS_pidfd_open
#define SYS_pidfd_open 434
#endif

int
process_open_pidfd(pid_t pid)
{
	return (int)syscall(SYS_pidfd_open, pid, 0);
}

int
process_watch(pid_t pid)
{
	int fd = process_open_pidfd(pid);

	return fd < 0 && errno == ENOSYS ? open_exit_watch(pid) : fd;
}

/* Without a pidfd kill() is used: while an exit watch reports the process as
 * alive, its pid cannot have been reused. */
bool
process_signal(int fd, pid_t pid, int number)
{
	struct pollfd watch = { .fd = fd, .events = POLLIN };

	if (syscall(SYS_pidfd_send_signal, fd, number, NULL, 0) == 0)
		return true;
	/* EBADF: Linux 5.1 has pidfd_send_signal(), but cannot use this
	 * descriptor. */
	return (errno == ENOSYS || errno == EBADF) && poll(&watch, 1, 0) == 0 &&
	       kill(pid, number) == 0;
}
