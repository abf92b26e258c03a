/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which file a worker runs. */
#include "keeper/services/sql/worker_exec.h"

#include <sys/wait.h>
#include <unistd.h>

#include "tests/unit/check.h"

static int
exit_code_of(const char *program)
{
	int status = 0;
	pid_t pid = fork();

	if (pid == 0)
		worker_exec_become(program, STDERR_FILENO);
	if (waitpid(pid, &status, 0) != pid || !WIFEXITED(status))
		return -1;
	return WEXITSTATUS(status);
}

static void
a_worker_without_its_program_fails(void)
{
	CHECK_EQ(exit_code_of("/bin/true"), 0);
	CHECK_EQ(exit_code_of("/bin/gausshad-missing"), 1);
}

CHECK_CASES(a_worker_without_its_program_fails)
