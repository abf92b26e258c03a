/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/process.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <sched.h>
#include <signal.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include "gauss/instance.h"
#include "gauss/programs/process.h"
#include "lib/proc_table.h"
#include "lib/process_watch.h"
#include "lib/why.h"
#include "tests/old_kernel.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static void *
sleep_for_ever(void *unused)
{
	for (;;)
		pause();
	return unused;
}

/* The end of a pipe from which the child says that it is ready. */
typedef void child_body(int ready);

static void
say_ready(int ready)
{
	if (write(ready, "r", 1) != 1)
		_exit(1);
}

static void
sleeper(int ready)
{
	say_ready(ready);
	sleep_for_ever(NULL);
}

static void
stubborn_sleeper(int ready)
{
	signal(SIGTERM, SIG_IGN);
	signal(SIGINT, SIG_IGN);
	sleeper(ready);
}

static void
leader_that_leaves_a_thread(int ready)
{
	pthread_t thread;

	if (pthread_create(&thread, NULL, sleep_for_ever, NULL) != 0)
		_exit(1);
	say_ready(ready);
	pthread_exit(NULL);
}

static void
take_a_terminal(void)
{
	int terminal = posix_openpt(O_RDWR | O_NOCTTY);
	int slave;

	setsid();
	if (terminal < 0 || grantpt(terminal) != 0 || unlockpt(terminal) != 0 ||
	    (slave = open(ptsname(terminal), O_RDWR)) < 0)
		_exit(1);
	(void)ioctl(slave, TIOCSCTTY, 0);
}

static void
sleeper_on_a_terminal(int ready)
{
	take_a_terminal();
	sleeper(ready);
}

/* Of the program that the directory has under this name. */
static const char *program;

static void
program_on_a_terminal(int ready)
{
	char path[64];

	take_a_terminal();
	say_ready(ready);
	snprintf(path, sizeof(path), "./%s", program);
	execl(path, program, "1000", NULL);
	_exit(1);
}

/* A process of the instance's owner in its directory. */
static pid_t
spawn(const struct scratch *scratch, const char *directory, child_body *body)
{
	int ready[2];
	char byte;
	pid_t pid;

	if (pipe(ready) != 0 || (pid = fork()) < 0)
		exit(1);
	if (pid == 0) {
		close(ready[0]);
		if ((geteuid() == 0 && (setgid(scratch->gid) != 0 ||
					   setuid(scratch->uid) != 0)) ||
		    chdir(directory) != 0)
			_exit(1);
		body(ready[1]);
		_exit(0);
	}
	close(ready[1]);
	if (read(ready[0], &byte, 1) != 1)
		printf("a child was not ready\n");
	close(ready[0]);
	return pid;
}

static void
reap(pid_t pid)
{
	kill(pid, SIGKILL);
	waitpid(pid, NULL, 0);
}

static struct instance
instance_of(const struct scratch *scratch)
{
	struct instance instance = { .uid = scratch->uid, .gid = scratch->gid };

	strcpy(instance.datadir, scratch->datadir);
	return instance;
}

static void
tell_pid(const struct scratch *scratch, pid_t pid)
{
	char text[32];

	snprintf(text, sizeof(text), "%d\n", (int)pid);
	scratch_file(scratch, "postmaster.pid", text);
}

/* As in a container, which has other files there, or this directory mounted. */
static pid_t
spawn_contained(const struct scratch *scratch, bool hides_data)
{
	int ours = open("/proc/self/ns/mnt", O_RDONLY | O_CLOEXEC);
	pid_t pid;

	CHECK(IS_GE(ours, 0) && IS_EQ(unshare(CLONE_NEWNS), 0) &&
	      IS_EQ(mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL), 0));
	if (hides_data)
		CHECK_EQ(
		    mount("none", scratch->datadir, "tmpfs", 0, "mode=0777"),
		    0);
	pid = spawn(scratch, scratch->datadir, sleeper);
	CHECK_EQ(setns(ours, CLONE_NEWNS), 0);
	close(ours);
	return pid;
}

static void
a_container_s_process_counts_only_if_it_has_this_directory(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = instance_of(&scratch);
	pid_t pid, found;

	if (geteuid() != 0) {
		scratch_drop(&scratch);
		check_skip("needs root");
	}
	pid = spawn_contained(&scratch, true);
	CHECK_EQ(process_find(&instance, &found), PROCESS_ABSENT);
	reap(pid);
	pid = spawn_contained(&scratch, false);
	CHECK(IS_EQ(process_find(&instance, &found), PROCESS_STRAY) &&
	      IS_EQ(found, pid));
	reap(pid);
	scratch_drop(&scratch);
}

static void
nothing_in_the_directory_is_proof_of_absence(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = instance_of(&scratch);
	pid_t found = 42;

	CHECK_EQ(process_find(&instance, &found), PROCESS_ABSENT);
	CHECK_EQ(found, 0);
	/* Alive, but elsewhere: the number was given away again. */
	tell_pid(&scratch, getpid());
	CHECK_EQ(process_find(&instance, &found), PROCESS_ABSENT);
	scratch_drop(&scratch);
}

static void
the_process_of_the_pid_file_is_the_server(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = instance_of(&scratch);
	pid_t pid = spawn(&scratch, scratch.datadir, sleeper), found;

	tell_pid(&scratch, pid);
	CHECK_EQ(process_find(&instance, &found), PROCESS_RUNNING);
	CHECK_EQ(found, pid);
	instance.uid++;
	CHECK_EQ(process_find(&instance, &found), PROCESS_ABSENT);
	reap(pid);
	scratch_drop(&scratch);
}

static void
a_process_that_no_pid_file_names_is_a_stray(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = instance_of(&scratch);
	pid_t pid = spawn(&scratch, scratch.datadir, sleeper), found;

	CHECK_EQ(process_find(&instance, &found), PROCESS_STRAY);
	CHECK_EQ(found, pid);
	reap(pid);
	pid = spawn(&scratch, "/", sleeper);
	CHECK_EQ(process_find(&instance, &found), PROCESS_ABSENT);
	reap(pid);
	scratch_drop(&scratch);
}

static void
a_zombie_runs_no_more(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = instance_of(&scratch);
	pid_t pid = spawn(&scratch, scratch.datadir, sleeper), found;
	siginfo_t info;

	tell_pid(&scratch, pid);
	kill(pid, SIGKILL);
	CHECK_EQ(waitid(P_PID, (id_t)pid, &info, WEXITED | WNOWAIT), 0);
	CHECK_EQ(process_find(&instance, &found), PROCESS_ABSENT);
	reap(pid);
	scratch_drop(&scratch);
}

/* Not process_is_stuck(): what waits for the disk for a moment is that, too. */
static bool
is_zombie(pid_t pid)
{
	char path[64], line[512] = "";
	const char *end;
	FILE *file;

	snprintf(path, sizeof(path), "/proc/%d/stat", (int)pid);
	file = fopen(path, "re");
	if (file == NULL || fgets(line, sizeof(line), file) == NULL)
		line[0] = '\0';
	if (file != NULL)
		fclose(file);
	end = strrchr(line, ')');
	return end != NULL && strncmp(end, ") Z", 3) == 0;
}

/* Until the first thread is gone. */
static void
await_zombie(pid_t pid)
{
	struct timespec moment = { .tv_nsec = 5000000 };

	for (int i = 0; i < 400 && !is_zombie(pid); i++)
		nanosleep(&moment, NULL);
}

static void
a_server_whose_first_thread_is_gone_runs_still(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = instance_of(&scratch);
	pid_t pid =
	    spawn(&scratch, scratch.datadir, leader_that_leaves_a_thread);
	struct why why = { "" };
	pid_t found;

	await_zombie(pid);
	tell_pid(&scratch, pid);
	CHECK(process_is_stuck(pid));
	CHECK_EQ(process_find(&instance, &found), PROCESS_RUNNING);
	CHECK(process_kill_all(
	    &instance, moment_after(moment_now(), 5000), &why));
	CHECK_EQ(process_find(&instance, &found), PROCESS_ABSENT);
	reap(pid);
	scratch_drop(&scratch);
}

static void
a_stopped_process_is_stuck_and_its_end_is_seen(void)
{
	struct scratch scratch = scratch_make();
	pid_t pid = spawn(&scratch, scratch.datadir, sleeper);
	struct pollfd fd = { .fd = process_watch(pid), .events = POLLIN };
	int status;

	CHECK(!process_is_stuck(pid));
	kill(pid, SIGSTOP);
	CHECK_EQ(waitpid(pid, &status, WUNTRACED), pid);
	CHECK(process_is_stuck(pid));
	CHECK(IS_GE(fd.fd, 0) && IS_EQ(poll(&fd, 1, 0), 0));
	kill(pid, SIGKILL);
	CHECK_EQ(poll(&fd, 1, 5000), 1);
	close(fd.fd);
	reap(pid);
	CHECK(IS_LT(process_watch(pid), 0) && IS_EQ(errno, ESRCH));
	scratch_drop(&scratch);
}

static void
when_a_process_began_is_known_to_a_tick(void)
{
	struct moment before = moment_now();
	struct proc_stat stat;
	struct scratch scratch = scratch_make();
	pid_t pid = spawn(&scratch, scratch.datadir, sleeper);

	CHECK(proc_stat_read(pid, &stat));
	CHECK_GT(moment_between_ms(before, stat.began), -20);
	CHECK_GE(moment_between_ms(stat.began, moment_now()), 0);
	kill(pid, SIGKILL);
	reap(pid);
	CHECK(!proc_stat_read(pid, &stat));
	scratch_drop(&scratch);
}

static void
all_processes_are_killed_and_it_is_proven(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = instance_of(&scratch);
	pid_t pids[70], found, outside = spawn(&scratch, "/", sleeper);
	struct why why = { "" };
	int status;

	/* More than are killed in one go. */
	for (int i = 0; i < 70; i++)
		pids[i] = spawn(&scratch, scratch.datadir, stubborn_sleeper);
	CHECK(process_kill_all(
	    &instance, moment_after(moment_now(), 10000), &why));
	CHECK_EQ(process_find(&instance, &found), PROCESS_ABSENT);
	for (int i = 0; i < 70; i++)
		CHECK(IS_EQ(waitpid(pids[i], &status, WNOHANG), pids[i]) &&
		      IS_EQ(WTERMSIG(status), SIGKILL));
	CHECK_EQ(waitpid(outside, &status, WNOHANG), 0);
	reap(outside);
	scratch_drop(&scratch);
}

static void
an_administrator_s_shell_is_no_server(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = instance_of(&scratch);
	pid_t pid = spawn(&scratch, scratch.datadir, sleeper_on_a_terminal);
	struct why why = { "" };
	pid_t found;
	int status;

	CHECK_EQ(process_find(&instance, &found), PROCESS_ABSENT);
	CHECK(process_kill_all(
	    &instance, moment_after(moment_now(), 1000), &why));
	CHECK_EQ(waitpid(pid, &status, WNOHANG), 0);
	/* But a server that was started there by hand is one. */
	tell_pid(&scratch, pid);
	CHECK_EQ(process_find(&instance, &found), PROCESS_RUNNING);
	CHECK(process_kill_all(
	    &instance, moment_after(moment_now(), 5000), &why));
	CHECK_EQ(process_find(&instance, &found), PROCESS_ABSENT);
	reap(pid);
	scratch_drop(&scratch);
}

/* Nor is it known by postmaster.pid, which it may not have written yet. */
static void
a_server_on_a_terminal_is_known_by_its_program(void)
{
	static const char *const names[] = { "gaussdb", "mogdb" };
	struct timespec moment = { .tv_nsec = 5000000 };

	for (int i = 0; i < 2; i++) {
		struct scratch scratch = scratch_make();
		struct instance instance = instance_of(&scratch);
		char command[PATH_MAX + 64];
		pid_t pid, found = 0;

		program = names[i];
		snprintf(command, sizeof(command), "cp /bin/sleep %s/%s",
		    scratch.datadir, program);
		CHECK_EQ(system(command), 0);
		pid = spawn(&scratch, scratch.datadir, program_on_a_terminal);
		for (int look = 0; look < 400 && found == 0; look++) {
			(void)process_find(&instance, &found);
			nanosleep(&moment, NULL);
		}
		CHECK_EQ(found, pid);
		reap(pid);
		scratch_drop(&scratch);
	}
}

static void
with_no_time_left_a_survivor_is_named(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = instance_of(&scratch);
	pid_t pid = spawn(&scratch, scratch.datadir, sleeper);
	struct why why = { "" };
	char number[16];

	snprintf(number, sizeof(number), "%d", (int)pid);
	CHECK(!process_kill_all(&instance, moment_now(), &why));
	CHECK_HAS(why.text, number);
	reap(pid);
	scratch_drop(&scratch);
}

static void
a_signal_reaches_who_is_watched(void)
{
	struct scratch scratch = scratch_make();
	pid_t pid = spawn(&scratch, scratch.datadir, sleeper);
	struct pollfd fd = { .fd = process_watch(pid), .events = POLLIN };
	int status;

	CHECK(process_signal(fd.fd, pid, SIGTERM));
	CHECK_EQ(poll(&fd, 1, 5000), 1);
	/* Its number is still taken, and it is no longer there. */
	CHECK(IS_EQ(waitpid(pid, &status, 0), pid) &&
	      IS_EQ(WTERMSIG(status), SIGTERM));
	CHECK(!process_signal(fd.fd, pid, SIGTERM));
	close(fd.fd);
	scratch_drop(&scratch);
}

/* Or Pacemaker would wait for the output of an agent that has ended. */
static void
a_watch_holds_nobody_s_output(void)
{
	int output[2], fd;
	char byte;

	CHECK_EQ(pipe(output), 0);
	fd = process_watch(getpid());
	CHECK_GE(fd, 0);
	close(output[1]);
	CHECK_EQ(read(output[0], &byte, 1), 0);
	close(output[0]);
	close(fd);
}

/* In a pid namespace, whose next number can be chosen. */
static int
watch_a_number_that_is_another_s(void)
{
	pid_t first = fork(), second;
	struct pollfd fd = { .events = POLLIN };
	FILE *last;

	if (first == 0)
		sleep_for_ever(NULL);
	if (mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0 ||
	    mount("proc", "/proc", "proc", 0, NULL) != 0 ||
	    (fd.fd = process_watch(first)) < 0)
		return 1;
	reap(first);
	last = fopen("/proc/sys/kernel/ns_last_pid", "we");
	if (last == NULL || fprintf(last, "%d", (int)first - 1) < 0 ||
	    fclose(last) != 0)
		return 2;
	second = fork();
	if (second == 0)
		sleep_for_ever(NULL);
	if (second != first)
		return 3;
	return poll(&fd, 1, 5000) == 1 ? 0 : 4;
}

static void
a_number_that_is_another_s_is_not_the_process(void)
{
	int status = -1;
	pid_t pid;

	check_need_root();
	pid = fork();
	if (pid == 0) {
		if (unshare(CLONE_NEWPID | CLONE_NEWNS) != 0)
			_exit(1);
		pid = fork();
		if (pid == 0)
			_exit(watch_a_number_that_is_another_s());
		waitpid(pid, &status, 0);
		_exit(WEXITSTATUS(status));
	}
	CHECK(IS_EQ(waitpid(pid, &status, 0), pid) && IS_EQ(status, 0));
}

static void
all_is_the_same_on_a_kernel_without_pidfd(void)
{
	CHECK(old_kernel());
	CHECK(IS_LT(syscall(SYS_pidfd_open, getpid(), 0), 0) &&
	      IS_EQ(errno, ENOSYS));
	a_server_whose_first_thread_is_gone_runs_still();
	a_stopped_process_is_stuck_and_its_end_is_seen();
	all_processes_are_killed_and_it_is_proven();
	with_no_time_left_a_survivor_is_named();
	a_signal_reaches_who_is_watched();
	a_watch_holds_nobody_s_output();
	if (geteuid() == 0)
		a_number_that_is_another_s_is_not_the_process();
}

CHECK_CASES(a_container_s_process_counts_only_if_it_has_this_directory,
    nothing_in_the_directory_is_proof_of_absence,
    the_process_of_the_pid_file_is_the_server,
    a_process_that_no_pid_file_names_is_a_stray, a_zombie_runs_no_more,
    a_server_whose_first_thread_is_gone_runs_still,
    a_stopped_process_is_stuck_and_its_end_is_seen,
    when_a_process_began_is_known_to_a_tick,
    all_processes_are_killed_and_it_is_proven,
    an_administrator_s_shell_is_no_server,
    a_server_on_a_terminal_is_known_by_its_program,
    with_no_time_left_a_survivor_is_named, a_signal_reaches_who_is_watched,
    a_watch_holds_nobody_s_output,
    a_number_that_is_another_s_is_not_the_process,
    all_is_the_same_on_a_kernel_without_pidfd)
