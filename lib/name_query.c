/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/name_query.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "lib/inherited.h"
#include "lib/moment.h"

#define DIRECTORY "/run/gaussha"

enum {
	FRESH_S = 60,
	/* how long to wait for a newer result than the cached one */
	AGAIN_MS = 200,
	/* If one of several services times out, the C library returns no error,
	 * but a result that lacks this service's part. A query that took this
	 * long may be incomplete. */
	TIMED_OUT_MS = 2000,
	CHILD_S = 120,
	ANSWER_FD = 3,
};

static void
name_file(const struct name_query *query, const char *suffix, char *ret_path)
{
	snprintf(ret_path, PATH_MAX, DIRECTORY "/%s%s", query->key, suffix);
}

static size_t
read_whole(int fd, char *ret_text, size_t size, struct moment until)
{
	struct pollfd poll_fd = { .fd = fd, .events = POLLIN };
	size_t length = 0;
	ssize_t n = 1;

	while (n > 0 && length < size - 1) {
		int64_t ms = moment_left_ms(until, moment_now());

		if (poll(&poll_fd, 1, (int)ms) <= 0)
			return 0; /* an incomplete result cannot be used */
		n = read(fd, ret_text + length, size - 1 - length);
		length += n > 0 ? (size_t)n : 0;
	}
	ret_text[length] = '\0';
	return n < 0 ? 0 : length;
}

static size_t
read_kept(const struct name_query *query, char *ret_text, size_t size,
    bool *ret_is_fresh)
{
	char path[PATH_MAX];
	struct stat st;
	size_t length = 0;
	time_t now = time(NULL);
	int fd;

	*ret_is_fresh = false;
	name_file(query, "", path);
	fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
	if (fd < 0)
		return 0;
	if (fstat(fd, &st) == 0 && S_ISREG(st.st_mode) &&
	    (st.st_uid == 0 || st.st_uid == geteuid())) {
		length = read_whole(
		    fd, ret_text, size, moment_after(moment_now(), AGAIN_MS));
		*ret_is_fresh = length > 0 && st.st_mtime <= now &&
				now - st.st_mtime < FRESH_S;
	}
	close(fd);
	return length;
}

static void
keep(const struct name_query *query, const char *text, size_t length)
{
	char path[PATH_MAX], made[PATH_MAX];
	int fd;

	name_file(query, "", path);
	name_file(query, ".new", made);
	(void)unlink(made);
	fd = open(
	    made, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0644);
	if (fd < 0)
		return;
	if (write(fd, text, length) != (ssize_t)length ||
	    rename(made, path) != 0)
		(void)unlink(made);
	close(fd);
}

/* Returns false if another process is running the same query and a cached
 * result exists. */
static bool
may_ask(const struct name_query *query, bool is_kept)
{
	char path[PATH_MAX];
	int fd;

	(void)mkdir(DIRECTORY, 0755);
	name_file(query, ".lock", path);
	fd = open(path, O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
	/* The lock is released when the process exits. */
	return fd < 0 || flock(fd, LOCK_EX | LOCK_NB) == 0 || !is_kept;
}

static void __attribute__((noreturn))
answer(const struct name_query *query, int answer_fd, size_t size, bool is_kept)
{
	struct sched_param normal = { 0 };
	struct moment begun = moment_now();
	char *text = malloc(size);
	size_t length;
	int null_fd;

	/* The process may outlive the caller. Close the caller's output,
	 * because its reader would wait for this process. */
	setsid();
	inherited_signals_reset();
	(void)sched_setscheduler(0, SCHED_OTHER, &normal);
	(void)alarm(CHILD_S);
	answer_fd = fcntl(answer_fd, F_DUPFD, ANSWER_FD + 1);
	null_fd = open("/dev/null", O_RDWR);
	if (text == NULL || chdir("/") != 0 || answer_fd < 0 || null_fd < 0)
		_exit(1);
	for (int fd = 0; fd < ANSWER_FD; fd++)
		(void)dup2(null_fd, fd);
	(void)dup2(answer_fd, ANSWER_FD);
	inherited_close_from(ANSWER_FD + 1);
	if (!may_ask(query, is_kept))
		_exit(0);
	length = query->ask(query->context, text, size);
	if (length > 0 &&
	    (!is_kept || moment_between_ms(begun, moment_now()) < TIMED_OUT_MS))
		keep(query, text, length);
	if (length > 0 && write(ANSWER_FD, text, length) < 0)
		_exit(1);
	_exit(0);
}

/* Runs the query in a grandchild, so that the caller need not reap it. Returns
 * a pipe for reading the result, or -1. */
static int
begin(const struct name_query *query, size_t size, bool is_kept)
{
	int fds[2];
	pid_t pid;

	if (pipe2(fds, O_CLOEXEC) != 0)
		return -1;
	pid = fork();
	if (pid == 0) {
		if (fork() == 0)
			answer(query, fds[1], size, is_kept);
		_exit(0);
	}
	close(fds[1]);
	while (pid > 0 && waitpid(pid, NULL, 0) < 0 && errno == EINTR)
		;
	return fds[0];
}

size_t
name_query(const struct name_query *query, char *ret_text, size_t size)
{
	bool is_fresh;
	size_t kept = read_kept(query, ret_text, size, &is_fresh), length = 0;
	struct moment until;
	char *text;
	int fd;

	if (is_fresh)
		return kept;
	until =
	    moment_after(moment_now(), kept > 0 ? AGAIN_MS : query->first_ms);
	text = malloc(size);
	fd = text == NULL ? -1 : begin(query, size, kept > 0);
	if (fd >= 0) {
		length = read_whole(fd, text, size, until);
		close(fd);
	}
	if (length > 0)
		memcpy(ret_text, text, length + 1);
	free(text);
	return length > 0 ? length : kept;
}
