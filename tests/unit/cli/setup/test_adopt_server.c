/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/adopt_observe.h"

#include <signal.h>
#include <sys/wait.h>

#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

/* Returns the GAUSSHOME that is found while this user's shell works in the data
 * directory, and postmaster.pid names it. */
static const char *
find_gausshome(const struct scratch *scratch, uid_t uid)
{
	static struct adopt_server servers[ADOPT_SERVERS_MAX];
	char *const env[] = { (char[]){ "GAUSSHOME=/opt/told" }, NULL };
	char text[256];
	int status;
	pid_t pid = fork();

	if (pid == 0) {
		if (chdir(scratch->datadir) == 0 && setuid(uid) == 0)
			execle(
			    "/bin/sh", "sh", "-c", "kill -STOP $$", NULL, env);
		_exit(1);
	}
	CHECK(
	    IS_EQ(waitpid(pid, &status, WUNTRACED), pid) && WIFSTOPPED(status));
	snprintf(text, sizeof(text), "%d\n%s\n", (int)pid, scratch->datadir);
	scratch_file(scratch, "postmaster.pid", text);
	CHECK_EQ(adopt_server_find(scratch->datadir, servers), 1);
	CHECK(
	    IS_EQ(kill(pid, SIGKILL), 0) && IS_EQ(waitpid(pid, NULL, 0), pid));
	return servers[0].gausshome;
}

static void
only_the_owners_process_names_gausshome(void)
{
	struct scratch scratch = scratch_make();

	unsetenv("GAUSSHOME");
	scratch_file(&scratch, "gaussdb.state", "");
	CHECK_STR(find_gausshome(&scratch, scratch.uid), "/opt/told");
	if (geteuid() == 0)
		CHECK_STR(find_gausshome(&scratch, scratch.uid + 1), "");
	setenv("GAUSSHOME", "/opt/ours", 1);
	CHECK_STR(find_gausshome(&scratch, scratch.uid), "/opt/told");
	if (geteuid() == 0)
		CHECK_STR(
		    find_gausshome(&scratch, scratch.uid + 1), "/opt/ours");
	scratch_drop(&scratch);
}

CHECK_CASES(only_the_owners_process_names_gausshome)
