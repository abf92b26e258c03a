/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/spawn.h"

#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <signal.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "lib/account.h"
#include "lib/clean_environment.h"
#include "lib/inherited.h"
#include "lib/program_home.h"
#include "lib/run.h"
#include "lib/scheduling.h"
#include "lib/why.h"

/* The shell's status for "command not found"; not evaluated. */
#define FAILED_TO_START 127

const char *
spawn_program(const struct run *run)
{
	const char *slash = strrchr(run->argv[0], '/');

	return slash != NULL ? slash + 1 : run->argv[0];
}

void
spawn_fail(int mishap_fd, enum spawn_step step)
{
	struct spawn_failure mishap = { step, errno };
	ssize_t written = write(mishap_fd, &mishap, sizeof(mishap));

	/* the parent can also detect the failure by the exit status */
	(void)written;
	_exit(FAILED_TO_START);
}

/* Sets up stdin, stdout and stderr, and closes all other descriptors except for
 * the mishap pipe. Returns the pipe's new number. */
static int
arrange_descriptors(int in_fd, int out_fd, int mishap_fd)
{
	int null_fd = open("/dev/null", O_RDWR | O_CLOEXEC);

	/* First move all descriptors above 3, because the caller may have
	 * closed its own 0 to 2. */
	null_fd = fcntl(null_fd, F_DUPFD_CLOEXEC, 4);
	mishap_fd = fcntl(mishap_fd, F_DUPFD_CLOEXEC, 4);
	out_fd = out_fd < 0 ? null_fd : fcntl(out_fd, F_DUPFD_CLOEXEC, 4);
	in_fd = in_fd <= 0 ? null_fd : fcntl(in_fd, F_DUPFD_CLOEXEC, 4);
	if (dup2(in_fd, STDIN_FILENO) < 0 || dup2(out_fd, STDOUT_FILENO) < 0 ||
	    dup2(out_fd, STDERR_FILENO) < 0 ||
	    dup3(mishap_fd, 3, O_CLOEXEC) < 0)
		spawn_fail(mishap_fd, SPAWN_OUTPUT);
	inherited_close_from(4);
	return 3;
}

bool
spawn_changes_user(const struct run *run)
{
	return run->uid != 0 && (getuid() != run->uid || geteuid() != run->uid);
}

static bool
become_user(const struct run *run)
{
	struct account account;

	if (!spawn_changes_user(run))
		return true;
	if (account_find(run->uid, &account)
		? !account_take_groups(account.name, run->gid)
		: setgroups(1, &run->gid) != 0 || setgid(run->gid) != 0)
		return false;
	return setuid(run->uid) == 0;
}

/* Lets the kernel send death_signal to this process when the parent exits. Call
 * this after the change of user, which resets PR_SET_PDEATHSIG. */
static void
die_with(pid_t parent, int death_signal)
{
	if (death_signal == 0)
		return;
	prctl(PR_SET_PDEATHSIG, (unsigned long)death_signal);
	if (getppid() != parent)
		raise(death_signal); /* the parent has exited meanwhile */
}

void
spawn_exec(const struct run *run, int out_fd, int mishap_fd, int death_signal,
    pid_t parent)
{
	struct program_home_stranger stranger;

	inherited_signals_reset();
	mishap_fd = arrange_descriptors(run->input_fd, out_fd, mishap_fd);
	if (run->home != NULL)
		scheduling_end_priority();
	if (!become_user(run))
		spawn_fail(mishap_fd, SPAWN_USER);
	if (run->home != NULL &&
	    (geteuid() == 0 || !program_home_is_safe(run->home,
				   spawn_program(run), geteuid(), &stranger))) {
		errno = EPERM;
		spawn_fail(mishap_fd, SPAWN_HOME);
	}
	if (run->directory != NULL && chdir(run->directory) != 0)
		spawn_fail(mishap_fd, SPAWN_DIRECTORY);
	die_with(parent, death_signal);
	if (run->env != NULL)
		environ = (char **)(uintptr_t)run->env;
	else
		clean_environment();
	execvp(run->argv[0], (char *const *)(uintptr_t)run->argv);
	spawn_fail(mishap_fd, SPAWN_EXEC);
}

void
spawn_describe_failure(
    const struct run *run, const struct spawn_failure *mishap, struct why *why)
{
	const char *program = spawn_program(run);

	switch (mishap->step) {
	case SPAWN_OUTPUT:
		why_set(why, "%s could not be started: no output for it: %s",
		    program, strerror(mishap->error));
		return;
	case SPAWN_USER:
		why_set(why, "%s could not be started as user id %u: %s",
		    program, (unsigned)run->uid, strerror(mishap->error));
		return;
	case SPAWN_HOME:
		why_set(why,
		    "%s is not started: it, or a directory of %s, belongs to "
		    "another user than root and the one who would run it",
		    program, run->home);
		return;
	case SPAWN_DIRECTORY:
		why_set(why, "%s could not be started in %s: %s", program,
		    run->directory, strerror(mishap->error));
		return;
	case SPAWN_EXEC:
		why_set(why, "%s could not be started: %s", run->argv[0],
		    strerror(mishap->error));
		return;
	}
}
