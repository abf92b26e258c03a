/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Preloaded: while LINGER exists, the process of a server that has shut down
 * does not end. A real one with much memory needs many seconds for that.
 */
#include <dlfcn.h>
#include <errno.h>
#include <string.h>
#include <unistd.h>

#define LINGER "/run/linger"

int
unlink(const char *path)
{
	int (*next)(const char *) =
	    (int (*)(const char *))dlsym(RTLD_NEXT, "unlink");
	int result = next(path);

	if (strcmp(path, "postmaster.pid") == 0 &&
	    strncmp(program_invocation_short_name, "gaussdb", 7) == 0)
		while (access(LINGER, F_OK) == 0)
			(void)sleep(1);
	return result;
}
