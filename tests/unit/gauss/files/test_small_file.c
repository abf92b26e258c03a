/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/small_file.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <sys/inotify.h>
#include <sys/wait.h>

#include "lib/moment.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static void
what_is_written_takes_the_place_of_what_was_there(void)
{
	struct scratch scratch = scratch_make();
	char buf[16];

	CHECK_EQ(small_file_write(scratch.datadir, "f", "first", 5), 0);
	CHECK_EQ(small_file_write(scratch.datadir, "f", "2nd", 3), 0);
	CHECK_EQ(small_file_read(scratch.datadir, "f", buf, sizeof(buf)), 3);
	CHECK_STR(buf, "2nd");
	CHECK(!scratch_has(&scratch, "f.new"));
	scratch_drop(&scratch);
}

static void
what_a_former_try_left_is_no_obstacle_and_no_trap(void)
{
	struct scratch scratch = scratch_make();
	char trap[PATH_MAX], other[PATH_MAX], buf[16];

	snprintf(trap, sizeof(trap), "%s/f.new", scratch.datadir);
	snprintf(other, sizeof(other), "%s/other", scratch.datadir);
	scratch_file(&scratch, "other", "precious");
	CHECK_EQ(symlink(other, trap), 0);
	CHECK_EQ(small_file_write(scratch.datadir, "f", "text", 4), 0);
	CHECK_EQ(
	    small_file_read(scratch.datadir, "other", buf, sizeof(buf)), 8);
	scratch_drop(&scratch);
}

static void
a_file_that_cannot_be_written_stays_as_it_was(void)
{
	struct scratch scratch = scratch_make();
	char path[PATH_MAX];

	/* A directory in the place of the new file. */
	snprintf(path, sizeof(path), "%s/f.new", scratch.datadir);
	scratch_file(&scratch, "f", "old");
	scratch_directory(&scratch, path, 0700);
	CHECK_LT(small_file_write(scratch.datadir, "f", "new", 3), 0);
	CHECK_EQ(small_file_read(scratch.datadir, "f", path, sizeof(path)), 3);
	CHECK_STR(path, "old");
	scratch_drop(&scratch);
}

static void
failures_are_told_by_their_number(void)
{
	struct scratch scratch = scratch_make();

	CHECK_EQ(small_file_write("/nonexistent", "f", "x", 1), -ENOENT);
	CHECK_EQ(small_file_remove("/nonexistent", "f"), -ENOENT);
	CHECK_EQ(small_file_remove(scratch.datadir, "absent"), -ENOENT);
	scratch_file(&scratch, "present", "x");
	CHECK_EQ(small_file_remove(scratch.datadir, "present"), 0);
	CHECK(!scratch_has(&scratch, "present"));
	scratch_drop(&scratch);
}

/* Takes a write lease on the file, reports it through the pipe, and keeps it,
 * or releases it when the kernel asks for it with SIGIO. */
static void
hold_lease(const char *path, bool releases, int ready)
{
	int fd = open(path, O_RDWR | O_CLOEXEC), number;
	sigset_t asked;

	sigemptyset(&asked);
	sigaddset(&asked, SIGIO);
	sigprocmask(SIG_BLOCK, &asked, NULL);
	if (fd < 0 || fcntl(fd, F_SETLEASE, F_WRLCK) != 0 ||
	    write(ready, "", 1) != 1)
		_exit(1);
	if (sigwait(&asked, &number) == 0 && releases)
		(void)fcntl(fd, F_SETLEASE, F_UNLCK);
	for (;;)
		pause();
}

/* Reads a file while another process has a lease on it. */
static ssize_t
read_leased(bool releases, char *buf, size_t size)
{
	struct scratch scratch = scratch_make();
	char path[PATH_MAX], byte;
	int ready[2];
	pid_t holder;
	ssize_t n;

	snprintf(path, sizeof(path), "%s/f", scratch.datadir);
	scratch_file(&scratch, "f", "text");
	CHECK_EQ(pipe(ready), 0);
	holder = fork();
	if (holder == 0) {
		/* Ends the test if the reader waits for the lease. */
		alarm(5);
		close(ready[0]);
		hold_lease(path, releases, ready[1]);
	}
	close(ready[1]);
	CHECK(IS_GT(holder, 0) && IS_EQ(read(ready[0], &byte, 1), 1));
	n = small_file_read(scratch.datadir, "f", buf, size);
	kill(holder, SIGKILL);
	CHECK_EQ(waitpid(holder, NULL, 0), holder);
	close(ready[0]);
	scratch_drop(&scratch);
	return n;
}

static void
a_lease_that_is_kept_makes_the_file_unreadable(void)
{
	struct moment begun = moment_now();
	char buf[16];

	CHECK_EQ(read_leased(false, buf, sizeof(buf)), -EWOULDBLOCK);
	CHECK_SPEED(moment_between_ms(begun, moment_now()), 4000);
}

static void
a_lease_that_is_released_does_not_prevent_reading(void)
{
	char buf[16];

	CHECK_EQ(read_leased(true, buf, sizeof(buf)), 4);
	CHECK_STR(buf, "text");
}

/* Opening a device can start it, a watchdog's timer for example. */
static void
what_is_no_regular_file_is_not_opened(void)
{
	struct scratch scratch = scratch_make();
	char path[PATH_MAX], buf[sizeof(struct inotify_event) + NAME_MAX + 1];
	int watch = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);

	snprintf(path, sizeof(path), "%s/f", scratch.datadir);
	CHECK_EQ(mkfifo(path, 0600), 0);
	CHECK(IS_GE(watch, 0) &&
	      IS_GE(inotify_add_watch(watch, path, IN_OPEN), 0));
	CHECK_EQ(
	    small_file_read(scratch.datadir, "f", buf, sizeof(buf)), -EINVAL);
	CHECK(IS_LT(read(watch, buf, sizeof(buf)), 0) && IS_EQ(errno, EAGAIN));
	close(watch);
	scratch_drop(&scratch);
}

CHECK_CASES(what_is_no_regular_file_is_not_opened,
    what_is_written_takes_the_place_of_what_was_there,
    what_a_former_try_left_is_no_obstacle_and_no_trap,
    a_file_that_cannot_be_written_stays_as_it_was,
    failures_are_told_by_their_number,
    a_lease_that_is_kept_makes_the_file_unreadable,
    a_lease_that_is_released_does_not_prevent_reading)
