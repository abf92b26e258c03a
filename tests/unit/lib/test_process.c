/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/process.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/unit/check.h"

enum { NOBODY = 65534, USED = 400 * 1024, EXIT_LIMIT_NOT_RAISED = 77 };

/* The address sanitizer maps memory for itself at any time. */
#ifdef __SANITIZE_ADDRESS__
#define HAS_OWN_MEMORY false
#else
#define HAS_OWN_MEMORY true
#endif

static rlim_t
mapped_bytes(void)
{
	unsigned long pages = 0;
	FILE *file = fopen("/proc/self/statm", "r");

	CHECK(file != NULL && IS_EQ(fscanf(file, "%lu", &pages), 1));
	if (file != NULL)
		fclose(file);
	return (rlim_t)pages * (rlim_t)sysconf(_SC_PAGESIZE);
}

static void __attribute__((noinline)) use_stack(void)
{
	volatile char used[USED];

	for (unsigned i = 0; i < USED; i += 1024)
		used[USED - 1 - i] = 1;
	(void)used[0];
}

/* The limit allows what is mapped now and the reserved stack, but nothing more.
 */
static void
a_locked_stack_is_large_enough(void)
{
	pid_t child;
	int status;

	if (!HAS_OWN_MEMORY)
		check_skip("needs a build without sanitizers");
	child = fork();
	if (child == 0) {
		struct rlimit limit;

		limit.rlim_cur = limit.rlim_max = mapped_bytes() + 600 * 1024;
		/* The hard limit may be lower: 64 kB for a user of RHEL 8. */
		if (setrlimit(RLIMIT_MEMLOCK, &limit) != 0)
			_exit(errno == EPERM ? EXIT_LIMIT_NOT_RAISED : 2);
		if ((geteuid() == 0 && setuid(NOBODY) != 0) ||
		    !process_lock_memory())
			_exit(2);
		/* Nothing is left below the limit. */
		limit.rlim_cur = limit.rlim_max = 0;
		if (setrlimit(RLIMIT_MEMLOCK, &limit) != 0)
			_exit(3);
		use_stack();
		_exit(0);
	}
	CHECK_EQ(waitpid(child, &status, 0), child);
	if (WIFEXITED(status) && WEXITSTATUS(status) == EXIT_LIMIT_NOT_RAISED)
		check_skip("RLIMIT_MEMLOCK cannot be raised");
	CHECK_EQ(status, 0);
}

CHECK_CASES(a_locked_stack_is_large_enough)
