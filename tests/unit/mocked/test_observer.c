/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A keeper's look at a database that runs, and at its end. */
#include "keeper/services/database/observer.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include "keeper/dispatch/database_events.h"
#include "keeper/dispatch/observer_events.h"
#include "lib/loop.h"
#include "lib/proc_table.h"
#include "lib/why.h"
#include "tests/old_kernel.h"
#include "tests/unit/check.h"
#include "tests/unit/db_worker_here.h"
#include "tests/unit/lone_keeper.h"
#include "tests/unit/scratch.h"

static struct keeper keeper;

static struct database observed;
static struct database *const database = &observed;
static struct loop_timer timer;
static struct moment until;
static bool (*awaited)(void);

static void
tick(void *context)
{
	observer_tick(database, moment_now());
	if (awaited() || moment_left_ms(until, moment_now()) == 0)
		loop_end();
	else
		loop_set(&timer, 20, tick, context);
}

static bool
comes_true(bool (*what)(void), int64_t in_ms)
{
	awaited = what;
	until = moment_after(moment_now(), in_ms);
	loop_set(&timer, 0, tick, NULL);
	loop_run();
	return what();
}

static bool
runs(void)
{
	return IS_NE(database->observer.pid, 0);
}

static bool
is_harmless(void)
{
	return leased_database_is_harmless(database);
}

/* postmaster.pid names it when this returns. */
static pid_t
start_server(const struct scratch *scratch)
{
	char text[32], byte;
	int begun[2];
	pid_t pid;

	if (pipe2(begun, O_CLOEXEC) != 0 || (pid = fork()) < 0)
		exit(1);
	if (pid == 0) {
		if ((geteuid() == 0 && (setgid(scratch->gid) != 0 ||
					   setuid(scratch->uid) != 0)) ||
		    chdir(scratch->datadir) != 0 ||
		    prctl(PR_SET_PDEATHSIG, (unsigned long)SIGKILL) != 0)
			_exit(1);
		/* The database worker is its owner, who may not look at one
		 * that was root's until it runs another program. */
		execl("/bin/sleep", "sleep", "1000", NULL);
		_exit(1);
	}
	close(begun[1]);
	CHECK_EQ(read(begun[0], &byte, 1), 0);
	close(begun[0]);
	snprintf(text, sizeof(text), "%d\n", (int)pid);
	scratch_file(scratch, "postmaster.pid", text);
	return pid;
}

static void
observe(const struct scratch *scratch)
{
	struct request_registration registration = { .port = 15400 };
	struct why why = { "" };

	strcpy(registration.datadir, scratch->datadir);
	strcpy(registration.gausshome, scratch->gausshome);
	strcpy(registration.node, "n1");
	lone_keeper_init(&keeper, NO_DIRECTORY);
	lone_keeper_lease(&keeper);
	database_events_init(database, "db", 0, &keeper, NULL, NULL);
	CHECK(observer_start(database, &registration, moment_now(), &why));
	if (why.text[0] != '\0')
		printf("%s\n", why.text);
}

static void
a_database_is_harmless_when_it_has_ended(void)
{
	struct scratch scratch = scratch_make();
	pid_t pid = start_server(&scratch);

	observe(&scratch);
	CHECK(comes_true(runs, 20000) && IS_EQ(database->observer.pid, pid));
	CHECK(!is_harmless());
	strcpy(database->observer.survey.pending, "max_connections");
	kill(pid, SIGKILL);
	waitpid(pid, NULL, 0);
	CHECK(comes_true(is_harmless, 20000) && !runs());
	CHECK_EQ(database->observer.survey.pending[0], '\0');
	observer_stop(database);
	scratch_drop(&scratch);
}

static void
say_state(const struct scratch *scratch, const char *state)
{
	char program[512];

	snprintf(program, sizeof(program),
	    "#!/bin/sh\n"
	    "echo 'Database system identifier: 7'\n"
	    "echo 'Database cluster state: %s'\n"
	    "echo 'Latest checkpoint location: 0/2448CB8'\n",
	    state);
	scratch_program(scratch, "pg_controldata", program);
}

static void
one_that_has_shut_down_has_ended_though_its_process_remains(void)
{
	struct scratch scratch = scratch_make();
	pid_t pid = start_server(&scratch);
	char path[PATH_MAX + 16];

	say_state(&scratch, "in production");
	observe(&scratch);
	CHECK(comes_true(runs, 20000));
	snprintf(path, sizeof(path), "%s/postmaster.pid", scratch.datadir);
	CHECK_EQ(unlink(path), 0);
	CHECK(!comes_true(is_harmless, 1500) && runs());
	say_state(&scratch, "shut down");
	CHECK(comes_true(is_harmless, 20000) && !runs());
	CHECK_EQ(kill(pid, 0), 0);
	observer_stop(database);
	kill(pid, SIGKILL);
	waitpid(pid, NULL, 0);
	scratch_drop(&scratch);
}

static void
one_that_cannot_be_watched_is_not_taken_for_ended(void)
{
	struct scratch scratch = scratch_make();
	pid_t pid = start_server(&scratch);
	struct rlimit former, limit;

	observe(&scratch);
	getrlimit(RLIMIT_NOFILE, &former);
	limit = former;
	limit.rlim_cur = (rlim_t)dup(0);
	close((int)limit.rlim_cur);
	setrlimit(RLIMIT_NOFILE, &limit);
	CHECK(!comes_true(is_harmless, 1000) && !runs());
	setrlimit(RLIMIT_NOFILE, &former);
	CHECK(comes_true(runs, 20000));
	observer_stop(database);
	kill(pid, SIGKILL);
	waitpid(pid, NULL, 0);
	scratch_drop(&scratch);
}

static bool
is_gone(void)
{
	return !runs();
}

/* Pacemaker stops what has died before it starts it again. */
static void
end_a_primary(bool on_purpose)
{
	struct scratch scratch = scratch_make();
	pid_t pid = start_server(&scratch);

	observe(&scratch);
	CHECK(comes_true(runs, 20000));
	database->observer.was_primary = true;
	if (on_purpose)
		observer_stand_down(database, moment_now());
	kill(pid, SIGKILL);
	waitpid(pid, NULL, 0);
	CHECK(comes_true(is_gone, 20000) && database->observer.holds_back);
	observer_stop(database);
	CHECK_EQ(database->observer.holds_back, !on_purpose);
	scratch_drop(&scratch);
}

static void
a_primary_that_died_holds_back_after_a_stop_too(void)
{
	end_a_primary(false);
	end_a_primary(true);
}

static bool
read_as_traced(pid_t pid, struct proc_stat *ret_stat)
{
	bool exists = proc_stat_read(pid, ret_stat);

	ret_stat->state = 't';
	return exists;
}

static void
prove_at_once(struct background_task *task, bool (*work)(const void *subject),
    const void *subject, void (*ended)(void *context), void *context)
{
	(void)work, (void)subject;
	task->is_done = true;
	ended(context);
}

/* The process really runs, so every search finds it. */
static void
a_server_that_was_proven_dead_stays_dead(void)
{
	struct scratch scratch = scratch_make();
	pid_t pid = start_server(&scratch);

	observe(&scratch);
	CHECK(comes_true(runs, 20000));
	database->observer.was_primary = true;
	lone_io.proc_stat_read = read_as_traced;
	lone_io.background_task_begin = prove_at_once;
	observer_tick(database, moment_now());
	lone_io.proc_stat_read = proc_stat_read;
	CHECK(is_gone() && database->observer.is_found);
	CHECK(!comes_true(runs, 500));
	CHECK(database->observer.was_primary);
	/* Now it looks like a later server with the same pid. */
	database->observer.dead.proven_at = moment_after(moment_now(), -30000);
	CHECK(comes_true(runs, 20000));
	observer_stop(database);
	kill(pid, SIGKILL);
	waitpid(pid, NULL, 0);
	scratch_drop(&scratch);
}

static void
only_a_primary_is_checked_between_the_ticks(void)
{
	struct scratch scratch = scratch_make();
	pid_t pid = start_server(&scratch);

	observe(&scratch);
	CHECK(comes_true(runs, 20000));
	lone_io.background_task_begin = prove_at_once;
	database->observer.was_primary = true;
	CHECK(observer_check_primary(database) && runs());
	lone_io.proc_stat_read = read_as_traced;
	database->observer.was_primary = false;
	CHECK(!observer_check_primary(database) && runs());
	database->observer.was_primary = true;
	CHECK(observer_check_primary(database) && is_gone());
	CHECK(!observer_check_primary(database));
	observer_stop(database);
	kill(pid, SIGKILL);
	waitpid(pid, NULL, 0);
	scratch_drop(&scratch);
}

/* Returns the process that stands in for a pidfd, or 0. It has the other end of
 * the pipe as its descriptor 4. */
static pid_t
who_watches(void)
{
	char path[300], own[64] = "", theirs[64];
	const struct dirent *entry;
	DIR *proc = opendir("/proc");
	pid_t found = 0;

	snprintf(
	    path, sizeof(path), "/proc/self/fd/%d", database->observer.pid_fd);
	if (readlink(path, own, sizeof(own) - 1) < 0)
		own[0] = '\0';
	while (found == 0 && (entry = readdir(proc)) != NULL) {
		memset(theirs, 0, sizeof(theirs));
		snprintf(path, sizeof(path), "/proc/%s/fd/4", entry->d_name);
		if (own[0] != '\0' && atoi(entry->d_name) != getpid() &&
		    readlink(path, theirs, sizeof(theirs) - 1) > 0 &&
		    strcmp(own, theirs) == 0)
			found = atoi(entry->d_name);
	}
	closedir(proc);
	return found;
}

static pid_t first_watcher;

static bool
another_watches(void)
{
	pid_t pid = who_watches();

	return pid != 0 && pid != first_watcher;
}

static void
a_kernel_without_pidfd_is_there(void)
{
	CHECK(old_kernel());
	CHECK(IS_LT(syscall(SYS_pidfd_open, getpid(), 0), 0) &&
	      IS_EQ(errno, ENOSYS));
}

static void
the_death_of_who_watches_is_not_the_database_s(void)
{
	struct scratch scratch = scratch_make();
	pid_t pid = start_server(&scratch);

	a_kernel_without_pidfd_is_there();
	observe(&scratch);
	CHECK(comes_true(runs, 20000));
	/* It needs a moment to take its end of the pipe. */
	first_watcher = 0;
	CHECK(comes_true(another_watches, 20000));
	first_watcher = who_watches();
	CHECK_GT(first_watcher, 1);
	if (first_watcher > 1)
		kill(first_watcher, SIGKILL);
	CHECK(comes_true(another_watches, 20000));
	CHECK(IS_EQ(database->observer.pid, pid) && !is_harmless());
	observer_stop(database);
	kill(pid, SIGKILL);
	waitpid(pid, NULL, 0);
	scratch_drop(&scratch);
}

/* Mounts a file system over the directory whose server never answers. Returns
 * its descriptor, or -1 if this process may not do that. */
static int
hang(const char *directory)
{
	int fd = open("/dev/fuse", O_RDWR | O_CLOEXEC);
	char options[128];

	if (fd < 0 || unshare(CLONE_NEWNS) != 0)
		return -1;
	snprintf(options, sizeof(options),
	    "fd=%d,rootmode=40000,user_id=0,group_id=0", fd);
	if (mount("none", "/", NULL, MS_REC | MS_PRIVATE, NULL) == 0 &&
	    mount("hangs", directory, "fuse", 0, options) == 0)
		return fd;
	close(fd);
	return -1;
}

static bool
is_watched(void)
{
	return database->observer.has_worker;
}

static void
a_disk_that_hangs_does_not_block_the_keeper(void)
{
	struct request_registration *registration = &database->registration;
	struct scratch scratch = scratch_make();
	int fd = hang(scratch.datadir);
	struct moment begun = moment_now();
	struct why why;

	if (fd < 0) {
		scratch_drop(&scratch);
		check_skip("needs to mount a file system");
	}
	alarm(20);
	lone_keeper_init(&keeper, NO_DIRECTORY);
	lone_keeper_lease(&keeper);
	database_events_init(database, "db", 0, &keeper, NULL, NULL);
	registration->port = 15400;
	strcpy(registration->datadir, scratch.datadir);
	strcpy(registration->gausshome, scratch.gausshome);
	strcpy(registration->node, "n1");
	database->is_registered = true;
	CHECK(!observer_start(database, registration, begun, &why));
	CHECK_HAS(why.text, "does not respond");
	CHECK(!observer_start(database, registration, begun, &why));
	CHECK_SPEED(moment_between_ms(begun, moment_now()), 5000);
	CHECK_EQ(umount2(scratch.datadir, MNT_DETACH), 0);
	close(fd);
	CHECK(comes_true(is_watched, 10000));
	alarm(0);
	observer_stop(database);
	scratch_drop(&scratch);
}

static void
without_pidfd_an_ended_database_is_harmless(void)
{
	a_kernel_without_pidfd_is_there();
	a_database_is_harmless_when_it_has_ended();
}

static void
without_pidfd_an_unwatched_database_is_not_taken_for_ended(void)
{
	a_kernel_without_pidfd_is_there();
	one_that_cannot_be_watched_is_not_taken_for_ended();
}

static void
open_loop(void)
{
	CHECK(loop_open());
}

CHECK_CASES_WITH(open_loop, NULL, a_disk_that_hangs_does_not_block_the_keeper,
    a_database_is_harmless_when_it_has_ended,
    one_that_has_shut_down_has_ended_though_its_process_remains,
    a_primary_that_died_holds_back_after_a_stop_too,
    a_server_that_was_proven_dead_stays_dead,
    only_a_primary_is_checked_between_the_ticks,
    one_that_cannot_be_watched_is_not_taken_for_ended,
    a_kernel_without_pidfd_is_there,
    without_pidfd_an_ended_database_is_harmless,
    without_pidfd_an_unwatched_database_is_not_taken_for_ended,
    the_death_of_who_watches_is_not_the_database_s)
