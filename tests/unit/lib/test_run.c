/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/run.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pwd.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "lib/clean_environment.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static struct run child;
static struct why why;

#define SOON     1000  /* ms: a deadline that passes after sh has started */
#define LATE     20000 /* one that is not */
#define PATIENCE 5000  /* for what must happen, on a busy machine */

/* Runs one line of shell; the shell is the test's, run() knows of none. */
static bool
run_script(const char *script, int64_t ms)
{
	const char *const argv[] = { "/bin/sh", "-c", script, NULL };

	child.argv = argv;
	child.deadline = moment_after(moment_now(), ms);
	why.text[0] = '\0';
	return run(&child, &why);
}

static int64_t
since(struct moment begun)
{
	return moment_between_ms(begun, moment_now());
}

/* True when the process is gone, or dead and not yet reaped by init. */
static bool
is_dead(pid_t pid)
{
	char path[64], text[256] = "";
	FILE *file;
	bool dead;

	snprintf(path, sizeof(path), "/proc/%d/stat", (int)pid);
	file = fopen(path, "r");
	if (file == NULL)
		return true;
	dead = fgets(text, sizeof(text), file) == NULL || HAS_STR(text, ") Z ");
	fclose(file);
	return dead;
}

static bool
dies_in_time(pid_t pid)
{
	struct moment begun = moment_now();

	while (!is_dead(pid) && since(begun) < PATIENCE)
		poll(NULL, 0, 5);
	return is_dead(pid);
}

static void
success_is_an_exit_with_0(void)
{
	CHECK(run_script("echo out; echo err >&2", LATE));
	CHECK_EQ(child.exit_status, 0);
	CHECK_EQ(child.signal, 0);
	CHECK(!child.timed_out);
	CHECK_STR(child.output, "out\nerr\n");
	CHECK_EQ(child.noutput, 8);
	CHECK_EQ(why.text[0], '\0');
}

static void
a_failure_is_told_with_the_last_words(void)
{
	CHECK(
	    !run_script("echo first; echo 'no such role'; echo; exit 3", LATE));
	CHECK_EQ(child.exit_status, 3);
	CHECK_STR(why.text, "sh ended with status 3: no such role");
	CHECK(!run_script("exit 4", LATE));
	CHECK_STR(why.text, "sh ended with status 4, and printed no reason");
}

static void
a_signal_is_told_by_its_name(void)
{
	CHECK(!run_script("kill -9 $$", LATE));
	CHECK_EQ(child.exit_status, -1);
	CHECK_EQ(child.signal, SIGKILL);
	CHECK(!child.timed_out);
	CHECK_STR(why.text, "sh was ended by signal 9 (Killed)");
}

static void
a_missing_program_is_named(void)
{
	const char *const argv[] = { "/nowhere/gs_ctl", "query", NULL };

	child.argv = argv;
	child.deadline = moment_after(moment_now(), LATE);
	CHECK(!run(&child, &why));
	CHECK_EQ(child.exit_status, -1);
	CHECK_STR(why.text, "/nowhere/gs_ctl could not be started: "
			    "No such file or directory");
}

static void
at_the_deadline_the_child_is_ended(void)
{
	struct moment begun = moment_now();
	char expected[128];
	double seconds = 0;

	CHECK(!run_script("echo waiting; exec sleep 100", SOON));
	CHECK_GE(since(begun), SOON);
	CHECK_SPEED(since(begun), PATIENCE);
	CHECK(child.timed_out);
	CHECK_EQ(child.exit_status, -1);
	CHECK_EQ(child.signal, SIGTERM);
	/* The time counts from the start of run(), which load may delay. */
	CHECK_EQ(sscanf(why.text, "sh had not ended after %lf", &seconds), 1);
	CHECK(IS_GT(seconds, 0) && IS_LE(seconds * 1000, SOON));
	CHECK_SPEED(SOON - seconds * 1000, 50);
	snprintf(expected, sizeof(expected),
	    "sh had not ended after %.1f s, its deadline, and was killed: "
	    "waiting",
	    seconds);
	CHECK_STR(why.text, expected);
}

static void
at_the_deadline_the_whole_group_is_killed(void)
{
	pid_t grandchild;

	/* Deaf to SIGTERM, both of them, and one of them silent as well. */
	CHECK(!run_script("trap '' TERM; sleep 100 >/dev/null 2>&1 & echo $!; "
			  "sleep 100; sleep 100",
	    SOON));
	CHECK(child.timed_out);
	CHECK_EQ(child.signal, SIGKILL);
	grandchild = atoi(child.output);
	CHECK_GT(grandchild, 1);
	CHECK(dies_in_time(grandchild));
}

static void
a_grandchild_that_outlives_sigterm_is_killed_too(void)
{
	pid_t grandchild;

	CHECK(!run_script("sh -c \"trap '' TERM; echo \\$\\$; sleep 100; "
			  "sleep 100\" & wait",
	    SOON));
	grandchild = atoi(child.output);
	CHECK_GT(grandchild, 1);
	CHECK(dies_in_time(grandchild));
}

static void
what_a_starter_leaves_behind_lives_on(void)
{
	struct moment begun = moment_now();
	pid_t left;

	CHECK(run_script("sleep 100 & echo $!", LATE));
	CHECK_SPEED(since(begun), PATIENCE);
	CHECK_GT(moment_left_ms(child.deadline, moment_now()), 0);
	left = atoi(child.output);
	CHECK(IS_GT(left, 1) && !is_dead(left));
	if (left > 1)
		kill(left, SIGKILL);
}

static void
output_is_kept_up_to_its_bound(void)
{
	CHECK(run_script("head -c 200000 /dev/zero | tr '\\0' x", LATE));
	CHECK_EQ(child.noutput, RUN_OUTPUT_MAX - 1);
	CHECK_EQ(strlen(child.output), RUN_OUTPUT_MAX - 1);
	CHECK_EQ(child.output[RUN_OUTPUT_MAX - 2], 'x');
}

static void
what_is_longer_goes_where_there_is_room(void)
{
	static char room[RUN_OUTPUT_MAX * 2];
	bool ok;

	child.buffer = room;
	child.buffer_size = sizeof(room);
	ok = run_script(
	    "head -c 20000 /dev/zero | tr '\\0' x; echo; exit 3", LATE);
	CHECK(!ok && IS_EQ(child.noutput, 20001) && IS_EQ(strlen(room), 20001));
	CHECK(IS_STRN(why.text, "sh ended with status 3: xxx", 27));
	ok = run_script("head -c 99999 /dev/zero | tr '\\0' x", LATE);
	CHECK(ok && IS_EQ(child.noutput, sizeof(room) - 1));
	CHECK_EQ(strlen(room), sizeof(room) - 1);
	child.buffer = NULL;
}

static void
count_line(void *context, const char *line)
{
	int *n = context;

	if (atoi(line) == *n + 1)
		++*n;
}

static void
the_end_of_a_long_output_is_kept_and_each_line_reported(void)
{
	int n = 0;

	child.keeps_end = true;
	child.on_line = count_line;
	child.context = &n;
	CHECK(!run_script("seq 50000; seq 50001 99999 | tr '\\n' '\\r'; "
			  "echo; echo the cause; exit 3",
	    LATE));
	CHECK_EQ(n, 99999);
	CHECK_STR(why.text, "sh ended with status 3: the cause");
	CHECK_HAS(child.output, "99998\r99999\r");
}

static void
endless_talk_does_not_hold_the_deadline(void)
{
	struct moment begun = moment_now();

	CHECK(!run_script("exec yes", SOON));
	CHECK(child.timed_out);
	CHECK_SPEED(since(begun), PATIENCE);
}

static void
without_time_nothing_is_started(void)
{
	CHECK(!run_script("echo started", -1));
	CHECK(child.timed_out);
	CHECK_EQ(child.noutput, 0);
	CHECK_STR(why.text, "no time was left to run sh");
}

static void
the_child_reads_nothing_and_inherits_nothing(void)
{
	int fd = fcntl(STDOUT_FILENO, F_DUPFD, 50);

	/* The last one is the folder itself, which ls has open. */
	CHECK(run_script("cat; exec ls /proc/self/fd", LATE));
	CHECK_STR(child.output, "0\n1\n2\n3\n");
	close(fd);
}

static void
the_child_begins_with_signals_as_new(void)
{
	sigset_t usr1, before;
	unsigned long long blocked = 1, ignored = 1;

	sigemptyset(&usr1);
	sigaddset(&usr1, SIGUSR1);
	sigprocmask(SIG_BLOCK, &usr1, &before);
	signal(SIGPIPE, SIG_IGN);
	CHECK(
	    run_script("exec grep -E '^Sig(Blk|Ign)' /proc/self/status", LATE));
	CHECK_EQ(sscanf(child.output, "SigBlk:\t%llx\nSigIgn:\t%llx\n",
		     &blocked, &ignored),
	    2);
	/* 32 and 33 are the C library's own; make leaves them ignored. */
	CHECK_EQ(blocked & 0x7fffffff, 0);
	CHECK_EQ(ignored & 0x7fffffff, 0);
	signal(SIGPIPE, SIG_DFL);
	sigprocmask(SIG_SETMASK, &before, NULL);
}

static void
environment_and_directory_are_the_callers_choice(void)
{
	const char *const env[] = { "ONLY=this", "PATH=/usr/bin:/bin", NULL };

	child.env = env;
	child.directory = "/usr";
	CHECK(run_script("echo $ONLY $HOME; pwd", LATE));
	CHECK_STR(child.output, "this\n/usr\n");
	child.directory = "/nowhere";
	CHECK(!run_script("pwd", LATE));
	CHECK_STR(why.text, "sh could not be started in /nowhere: "
			    "No such file or directory");
	child.env = NULL;
	child.directory = NULL;
}

/* As root nobody it becomes; as anybody else that is refused. */
static void
the_user_is_changed_with_all_its_groups_or_not_at_all(void)
{
	const struct passwd *nobody = getpwnam("nobody");
	char expected[64];
	bool well;

	CHECK(nobody != NULL);
	if (nobody == NULL || nobody->pw_uid == geteuid())
		return;
	child.uid = nobody->pw_uid;
	child.gid = nobody->pw_gid;
	snprintf(expected, sizeof(expected), "%u %u %u\n", (unsigned)child.uid,
	    (unsigned)child.gid, (unsigned)child.gid);
	well = run_script("echo $(id -u) $(id -g) $(id -G)", LATE);
	CHECK_EQ(well, geteuid() == 0);
	if (well)
		CHECK_STR(child.output, expected);
	else
		CHECK_HAS(why.text, "could not be started as user id");
	child.uid = 0;
	child.gid = 0;
}

/* Returns the exit status of test(), which runs with a terminal of its own. */
static int
at_a_terminal(int (*test)(void))
{
	int terminal = posix_openpt(O_RDWR | O_NOCTTY), status = -1;
	pid_t pid;

	CHECK(IS_GE(terminal, 0) && IS_EQ(grantpt(terminal), 0) &&
	      IS_EQ(unlockpt(terminal), 0));
	pid = fork();
	if (pid == 0) {
		/* The first terminal that a session opens becomes its own. */
		if (setsid() < 0 || open(ptsname(terminal), O_RDWR) < 0)
			_exit(100);
		_exit(test());
	}
	CHECK(IS_EQ(waitpid(pid, &status, 0), pid) && WIFEXITED(status));
	close(terminal);
	return WEXITSTATUS(status);
}

/* 1 if the child can open the terminal of the caller. */
static int
child_has_the_terminal(void)
{
	return run_script("exec 3</dev/tty", LATE);
}

static void
another_users_program_gets_no_terminal(void)
{
	const struct passwd *nobody = getpwnam("nobody");

	CHECK_EQ(at_a_terminal(child_has_the_terminal), 1);
	if (nobody == NULL || geteuid() != 0)
		return;
	child.uid = nobody->pw_uid;
	child.gid = nobody->pw_gid;
	CHECK_EQ(at_a_terminal(child_has_the_terminal), 0);
	child.uid = 0;
	child.gid = 0;
}

static void
a_replaceable_program_has_no_more_priority_than_others(void)
{
	const char *const argv[] = { "/bin/sh", "-c",
		"cut -d' ' -f19 /proc/self/stat; cat /proc/self/oom_score_adj",
		NULL };
	static struct run theirs;

	if (geteuid() != 0 || setpriority(PRIO_PROCESS, 0, -5) != 0)
		check_skip("needs to raise its priority");
	theirs.argv = argv;
	theirs.deadline = moment_after(moment_now(), LATE);
	theirs.home = "/";
	theirs.uid = 65534;
	theirs.gid = 65534;
	CHECK(run(&theirs, &why));
	CHECK_STR(theirs.output, "0\n0\n");
	CHECK_EQ(setpriority(PRIO_PROCESS, 0, 0), 0);
}

/* As openGauss's installer extends the environment of all users. */
static void
root_runs_nothing_from_directories_of_others(void)
{
	char theirs[] = "/tmp/run-test-XXXXXX", path[256], before[4096];

	check_need_root();
	CHECK(mkdtemp(theirs) != NULL && IS_EQ(chmod(theirs, 0755), 0) &&
	      IS_EQ(chown(theirs, 65534, 65534), 0));
	snprintf(before, sizeof(before), "%s", getenv("PATH"));
	snprintf(path, sizeof(path), "%s:.:/usr/bin:/bin", theirs);
	CHECK(IS_EQ(setenv("PATH", path, 1), 0) &&
	      IS_EQ(setenv("LD_LIBRARY_PATH", theirs, 1), 0) &&
	      IS_EQ(setenv("PYTHONPATH", theirs, 1), 0) &&
	      IS_EQ(setenv("PGHOSTADDR", "192.0.2.1", 1), 0) &&
	      IS_EQ(setenv("KEPT", "yes", 1), 0));
	CHECK(run_script("echo $PATH$LD_LIBRARY_PATH$PYTHONPATH$PGHOSTADDR "
			 "$KEPT",
	    LATE));
	CHECK_STR(child.output, "/usr/bin:/bin yes\n");
	CHECK(IS_EQ(setenv("PATH", before, 1), 0) &&
	      IS_EQ(unsetenv("LD_LIBRARY_PATH"), 0) &&
	      IS_EQ(unsetenv("PYTHONPATH"), 0) &&
	      IS_EQ(unsetenv("PGHOSTADDR"), 0) && IS_EQ(unsetenv("KEPT"), 0));
	CHECK_EQ(rmdir(theirs), 0);
}

static bool
names_others(const char *top, const char *name)
{
	char path[128];

	snprintf(path, sizeof(path), "/usr/lib:%s/%s", top, name);
	CHECK_EQ(setenv("LISTED", path, 1), 0);
	return clean_environment_names_others("LISTED");
}

static void
a_path_that_another_user_can_redirect_is_not_roots(void)
{
	char top[] = "/tmp/run-test-XXXXXX", script[512];

	check_need_root();
	CHECK(mkdtemp(top) != NULL);
	snprintf(script, sizeof(script),
	    "cd %s && mkdir -p ours theirs/bin group && chmod 775 group && "
	    "chown 65534 theirs && chgrp 65534 group && ln -s ours good && "
	    "ln -s ../ours theirs/back && ln -s theirs/back chain",
	    top);
	CHECK_EQ(system(script), 0);
	CHECK(!names_others(top, "ours") && !names_others(top, "good/"));
	CHECK(names_others(top, "theirs/bin") && names_others(top, "group"));
	CHECK(names_others(top, "chain"));
	snprintf(script, sizeof(script), "rm -r %s", top);
	CHECK(IS_EQ(system(script), 0) && IS_EQ(unsetenv("LISTED"), 0));
}

static void
variables_that_name_files_are_not_inherited(void)
{
	static const char *const names[] = { "BASH_ENV", "ENV", "OPENSSL_CONF",
		"GCONV_PATH", "CIB_file", "PCMK_logfile", "BASH_FUNC_ls%%" };
	static const char *const kept[] = { "OCF_ROOT", "HA_logfile",
		"PCMK_ipc_type", "ENVIRONMENT" };
	const char *const argv[] = { "env", NULL };
	static struct run env;

	check_need_root();
	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		CHECK_EQ(setenv(names[i], "/nowhere/theirs", 1), 0);
	for (size_t i = 0; i < sizeof(kept) / sizeof(kept[0]); i++)
		CHECK_EQ(setenv(kept[i], "kept", 1), 0);
	env.argv = argv;
	env.deadline = moment_after(moment_now(), LATE);
	CHECK(run(&env, &why));
	CHECK_LACKS(env.output, "/nowhere/theirs");
	for (size_t i = 0; i < sizeof(kept) / sizeof(kept[0]); i++) {
		char line[64];

		snprintf(line, sizeof(line), "%s=kept\n", kept[i]);
		CHECK_HAS(env.output, line);
		CHECK_EQ(unsetenv(kept[i]), 0);
	}
	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		CHECK_EQ(unsetenv(names[i]), 0);
}

static void
several_run_at_the_same_time(void)
{
	static struct run runs[4];
	/* Each ends only when all four have begun. */
	const char *script =
	    "echo >>$0; sleep 0.4; until [ $(wc -l <$0) = 4 ]; do sleep 0.1; done";
	char path[] = "/tmp/test_run.XXXXXX";
	const char *const argv[] = { "sh", "-c", script, path, NULL };
	struct moment begun = moment_now();

	CHECK_EQ(close(mkstemp(path)), 0);
	for (int i = 0; i < 4; i++) {
		runs[i].argv = argv;
		runs[i].deadline = moment_after(begun, LATE);
	}
	CHECK(run_all(runs, 4, &why));
	CHECK_GE(since(begun), 400);
	CHECK_SPEED(since(begun), 4 * 400);
	CHECK_EQ(unlink(path), 0);
}

static void
of_several_the_first_that_failed_is_told(void)
{
	static struct run runs[3];
	const char *const well[] = { "true", NULL };
	const char *const ill[] = { "false", NULL };
	const char *const worse[] = { "/nowhere/x", NULL };

	runs[0].argv = well;
	runs[1].argv = ill;
	runs[2].argv = worse;
	for (int i = 0; i < 3; i++)
		runs[i].deadline = moment_after(moment_now(), LATE);
	CHECK(!run_all(runs, 3, &why));
	CHECK_STR(why.text, "false ended with status 1, and printed no reason");
	CHECK_EQ(runs[0].exit_status, 0);
	CHECK(run_all(runs, 1, &why));
	CHECK(run_all(runs, 0, &why));
	CHECK(!run_all(runs, RUNS_MAX + 1, &why));
}

static void
a_detached_child_has_a_session_and_a_file_of_its_own(void)
{
	const char *const argv[] = { "/bin/sh", "-c",
		"read -r _ _ _ _ _ sid _ </proc/$$/stat && test $sid = $$ && "
		"echo mine",
		NULL };
	char path[] = "/tmp/test_run.XXXXXX", text[64] = "";
	struct run detached = { .argv = argv };
	int fd = mkstemp(path), status = -1;
	pid_t pid = -1;

	CHECK_EQ(write(fd, "before\n", 7), 7);
	CHECK(run_detached(&detached, path, &pid, &why));
	CHECK(IS_EQ(waitpid(pid, &status, 0), pid) && IS_EQ(status, 0));
	CHECK_GT(pread(fd, text, sizeof(text) - 1, 0), 0);
	CHECK_STR(text, "before\nmine\n");
	close(fd);
	unlink(path);
}

static void
a_detached_child_that_cannot_start_is_told(void)
{
	const char *const missing[] = { "/nowhere/x", NULL };
	const char *const argv[] = { "true", NULL };
	struct run detached = { .argv = missing };

	CHECK(!run_detached(&detached, NULL, NULL, &why));
	CHECK_STR(why.text, "/nowhere/x could not be started: "
			    "No such file or directory");
	detached.argv = argv;
	CHECK(!run_detached(&detached, "/nowhere/log", NULL, &why));
	CHECK_STR(why.text, "true could not be started: no output for it: "
			    "No such file or directory");
}

/* The pid of a sleep whose starter has ended; -1 when it could not start. */
static pid_t
start_orphan(int death_signal)
{
	const char *const argv[] = { "sleep", "100", NULL };
	struct run detached = { .argv = argv, .death_signal = death_signal };
	pid_t starter, pid = -1;
	int fds[2];

	if (pipe(fds) != 0 || (starter = fork()) < 0)
		return -1;
	if (starter == 0) {
		run_detached(&detached, NULL, &pid, NULL);
		if (write(fds[1], &pid, sizeof(pid)) < 0)
			_exit(1);
		_exit(0);
	}
	waitpid(starter, NULL, 0);
	if (read(fds[0], &pid, sizeof(pid)) != sizeof(pid))
		pid = -1;
	close(fds[0]);
	close(fds[1]);
	return pid;
}

static void
a_detached_child_lives_on_or_dies_with_its_caller_as_told(void)
{
	pid_t lives = start_orphan(0), dies = start_orphan(SIGTERM);

	CHECK(IS_GT(lives, 1) && IS_GT(dies, 1));
	if (lives <= 1 || dies <= 1)
		return;
	CHECK(dies_in_time(dies));
	CHECK(!is_dead(lives));
	kill(lives, SIGKILL);
}

static void
no_zombie_and_no_descriptor_is_left(void)
{
	int fd = open("/dev/null", O_RDONLY | O_CLOEXEC), after;

	for (int i = 0; i < 5; i++)
		run_script("true", LATE);
	after = fcntl(fd, F_DUPFD_CLOEXEC, 0);
	CHECK_EQ(after, fd + 1);
	close(after);
	close(fd);
	CHECK(IS_EQ(waitpid(-1, NULL, WNOHANG), -1) && IS_EQ(errno, ECHILD));
}

/* No account of /etc/passwd has it. */
enum { ARCHIVE_UID = 2147480001 };

static void
another_accounts_programs_are_not_run(void)
{
	struct scratch scratch = scratch_make();
	struct foreign_file stranger = { .uid = 0 };

	CHECK(run_home_is_safe(
	    scratch.gausshome, "gs_ctl", scratch.uid, &stranger));
	CHECK(!run_home_is_safe(
	    scratch.gausshome, "gs_ctl", scratch.uid + 1, &stranger));
	CHECK_EQ(stranger.uid, scratch.uid);
	CHECK_STR(stranger.path, scratch.gausshome);
	scratch_drop(&scratch);
}

static void
an_archives_user_id_without_an_account_is_accepted(void)
{
	struct scratch scratch = scratch_make();
	struct foreign_file stranger;

	if (geteuid() == 0)
		CHECK_EQ(chown(scratch.gausshome, ARCHIVE_UID, (gid_t)-1), 0);
	CHECK(run_home_is_safe(
	    scratch.gausshome, "gs_ctl", scratch.uid, &stranger));
	scratch_drop(&scratch);
}

CHECK_CASES(a_path_that_another_user_can_redirect_is_not_roots,
    success_is_an_exit_with_0, a_failure_is_told_with_the_last_words,
    a_signal_is_told_by_its_name, a_missing_program_is_named,
    at_the_deadline_the_child_is_ended,
    at_the_deadline_the_whole_group_is_killed,
    a_grandchild_that_outlives_sigterm_is_killed_too,
    what_a_starter_leaves_behind_lives_on, output_is_kept_up_to_its_bound,
    what_is_longer_goes_where_there_is_room,
    the_end_of_a_long_output_is_kept_and_each_line_reported,
    endless_talk_does_not_hold_the_deadline, without_time_nothing_is_started,
    the_child_reads_nothing_and_inherits_nothing,
    the_child_begins_with_signals_as_new,
    environment_and_directory_are_the_callers_choice,
    the_user_is_changed_with_all_its_groups_or_not_at_all,
    another_users_program_gets_no_terminal,
    a_replaceable_program_has_no_more_priority_than_others,
    root_runs_nothing_from_directories_of_others,
    variables_that_name_files_are_not_inherited, several_run_at_the_same_time,
    of_several_the_first_that_failed_is_told,
    a_detached_child_has_a_session_and_a_file_of_its_own,
    a_detached_child_that_cannot_start_is_told,
    a_detached_child_lives_on_or_dies_with_its_caller_as_told,
    no_zombie_and_no_descriptor_is_left, another_accounts_programs_are_not_run,
    an_archives_user_id_without_an_account_is_accepted)
