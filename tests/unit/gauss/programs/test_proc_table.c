/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/proc_table.h"

#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "lib/account.h"
#include "lib/proc_table.h"
#include "tests/unit/check.h"

/* 17 letters, of which the kernel keeps 15. */
#define LONG "gaussha-a-program"

static double
boot_s(void)
{
	struct timespec now;

	clock_gettime(CLOCK_BOOTTIME, &now);
	return (double)now.tv_sec + (double)now.tv_nsec / 1e9;
}

/* Starts a process of root with this name, or of another user. */
static pid_t
start(const char *user)
{
	struct account account = { .uid = 0 };
	int ready[2];
	pid_t pid;
	char byte;

	CHECK(user == NULL || account_find_named(user, &account));
	CHECK_EQ(pipe(ready), 0);
	pid = fork();
	if (pid == 0) {
		if (prctl(PR_SET_NAME, LONG) != 0 || setuid(account.uid) != 0 ||
		    write(ready[1], "", 1) != 1)
			_exit(1);
		pause();
	}
	close(ready[1]);
	CHECK_EQ(read(ready[0], &byte, 1), 1);
	close(ready[0]);
	return pid;
}

static void
one_is_found_by_its_name_however_long_and_is_not_when_it_has_ended(void)
{
	double started_s = 0;
	pid_t pid;

	check_need_root();
	CHECK(!proc_daemon_runs(LONG, NULL));
	pid = start(NULL);
	CHECK_EQ(proc_find_daemon(LONG, NULL, &started_s), pid);
	CHECK(IS_GT(started_s, boot_s() - 60) && IS_LE(started_s, boot_s()));
	CHECK(!proc_daemon_runs("gaussha-a", NULL));
	CHECK_EQ(kill(pid, SIGKILL), 0);
	/* A zombie does not run. */
	CHECK_EQ(waitid(P_PID, (id_t)pid, NULL, WEXITED | WNOWAIT), 0);
	CHECK(!proc_daemon_runs(LONG, NULL));
	CHECK_EQ(waitpid(pid, NULL, 0), pid);
}

static void
a_process_of_another_user_does_not_count(void)
{
	pid_t pid;

	check_need_root();
	pid = start("nobody");
	CHECK(!proc_daemon_runs(LONG, NULL));
	CHECK(!proc_daemon_runs(LONG, "daemon"));
	CHECK(proc_daemon_runs(LONG, "nobody"));
	CHECK(
	    IS_EQ(kill(pid, SIGKILL), 0) && IS_EQ(waitpid(pid, NULL, 0), pid));
}

/* Returns when the program runs: then the descriptor is closed. */
static pid_t
start_program(const char *path)
{
	int running[2];
	pid_t pid;
	char byte;

	CHECK_EQ(pipe2(running, O_CLOEXEC), 0);
	pid = fork();
	if (pid == 0) {
		execl(path, path, "60", (char *)NULL);
		_exit(1);
	}
	close(running[1]);
	CHECK_EQ(read(running[0], &byte, 1), 0);
	close(running[0]);
	return pid;
}

/* As sudo, which a user has started by a link of this name. */
static void
nor_does_a_set_user_id_program(void)
{
	char directory[] = "/tmp/gaussha-test-XXXXXX", path[64], copy[96];
	pid_t pid;

	check_need_root();
	CHECK(mkdtemp(directory) != NULL);
	snprintf(path, sizeof(path), "%s/" LONG, directory);
	snprintf(copy, sizeof(copy), "cp /bin/sleep %s", path);
	CHECK_EQ(system(copy), 0);
	pid = start_program(path);
	CHECK(proc_daemon_runs(LONG, NULL));
	CHECK_EQ(chmod(path, 04755), 0);
	CHECK(!proc_daemon_runs(LONG, NULL));
	CHECK(
	    IS_EQ(kill(pid, SIGKILL), 0) && IS_EQ(waitpid(pid, NULL, 0), pid));
	CHECK(IS_EQ(unlink(path), 0) && IS_EQ(rmdir(directory), 0));
}

CHECK_CASES(one_is_found_by_its_name_however_long_and_is_not_when_it_has_ended,
    a_process_of_another_user_does_not_count, nor_does_a_set_user_id_program)
