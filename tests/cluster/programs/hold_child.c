/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Preloaded into a command: a child whose words match the pattern in HOLD_CHILD
 * waits before its main() until it is killed. So a test cannot miss a short
 * one.
 */
#include <limits.h>
#include <regex.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static char library[PATH_MAX];
static regex_t pattern;

__attribute__((constructor)) static void
begin(void)
{
	const char *preloaded = getenv("LD_PRELOAD");
	const char *wanted = getenv("HOLD_CHILD");

	while (getenv("HELD_CHILD") != NULL)
		pause();
	if (preloaded == NULL || wanted == NULL ||
	    regcomp(&pattern, wanted, REG_EXTENDED | REG_NOSUB) != 0)
		abort();
	snprintf(library, sizeof(library), "%s", preloaded);
	unsetenv("LD_PRELOAD");
}

static bool
is_wanted(char *const argv[])
{
	char step[4096] = "child";

	for (size_t i = 0; argv[i] != NULL; i++) {
		size_t length = strlen(step);

		snprintf(step + length, sizeof(step) - length, " %s", argv[i]);
	}
	return regexec(&pattern, step, 0, NULL, 0) == 0;
}

int
execvp(const char *file, char *const argv[])
{
	if (is_wanted(argv) && (setenv("LD_PRELOAD", library, 1) != 0 ||
				   setenv("HELD_CHILD", "yes", 1) != 0))
		return -1;
	return execvpe(file, argv, environ);
}
