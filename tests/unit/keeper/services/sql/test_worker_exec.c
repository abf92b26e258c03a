/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which file a worker runs. */
#include "keeper/services/sql/worker_exec.h"

#include <sys/wait.h>
#include <unistd.h>

#include "tests/unit/check.h"

static int
exit_code_of(const char *program, const char *former_name)
{
	int status = 0;
	pid_t pid = fork();

	if (pid == 0)
		worker_exec_become(program, former_name, STDERR_FILENO);
	if (waitpid(pid, &status, 0) != pid || !WIFEXITED(status))
		return -1;
	return WEXITSTATUS(status);
}

static void
the_former_name_serves_only_if_the_program_is_missing(void)
{
	CHECK(exit_code_of("/bin/true", "false") == 0);
	CHECK(exit_code_of("/bin/gausshad-missing", "true") == 0);
	CHECK(exit_code_of("/bin/gausshad-missing", "gausshad-absent") == 1);
}

CHECK_CASES(the_former_name_serves_only_if_the_program_is_missing)
