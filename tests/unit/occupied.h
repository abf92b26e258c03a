/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * occupied.h - a process that works in a scratch data directory, as a server.
 */
#ifndef TESTS_OCCUPIED_H
#define TESTS_OCCUPIED_H

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdint.h>
#include <sys/wait.h>

#include "tests/unit/scratch.h"

/* The kernel closes descriptors before it sets a new program's environment. */
static inline void
occupied_await_sleep(pid_t pid)
{
	char path[32], state = 'R';

	snprintf(path, sizeof(path), "/proc/%d/stat", (int)pid);
	while (state == 'R' || state == 'D') {
		FILE *file = fopen(path, "re");

		if (file == NULL || fscanf(file, "%*d %*s %c", &state) != 1)
			exit(1);
		fclose(file);
		(void)poll(NULL, 0, 1);
	}
}

/* Its environment is the words in env, and postmaster.pid names it. */
static inline pid_t
occupied_begin(
    const struct scratch *scratch, const char *address, const char *const *env)
{
	static const char *const argv[] = { "/bin/sleep", "100", NULL };
	char text[PATH_MAX];
	int ready[2];
	pid_t pid;
	char c;

	if (pipe(ready) != 0 || (pid = fork()) < 0)
		exit(1);
	if (pid == 0) {
		close(ready[0]);
		/* It is closed by exec. */
		if (dup2(ready[1], 9) < 0 || fcntl(9, F_SETFD, FD_CLOEXEC) != 0)
			_exit(1);
		close(ready[1]);
		if (chdir(scratch->datadir) != 0 ||
		    (geteuid() == 0 && (setgid(scratch->gid) != 0 ||
					   setuid(scratch->uid) != 0)))
			_exit(1);
		execve(argv[0], (char *const *)(uintptr_t)argv,
		    (char *const *)(uintptr_t)env);
		_exit(1);
	}
	close(ready[1]);
	if (read(ready[0], &c, 1) != 0)
		exit(1);
	close(ready[0]);
	occupied_await_sleep(pid);
	snprintf(text, sizeof(text), "%d\n%s\n1\n%s\n", (int)pid,
	    scratch->datadir, address);
	scratch_file(scratch, "postmaster.pid", text);
	return pid;
}

static inline void
occupied_end(pid_t pid)
{
	kill(pid, SIGKILL);
	waitpid(pid, NULL, 0);
}

#endif
