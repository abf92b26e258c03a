/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * walk.h - interrupts a command of cli/driver.h on a simulated host.
 *
 * walk_all() types the command once without a disturbance.  Then, for each
 * point before and after an act, and for Ctrl-C, a failure and a power cut, it
 * starts from the same host, interrupts the command there, and types it again.
 * The interruption must leave a mark (cli/remote/unfinished.h), and the host
 * must end without it, and as it did without the disturbance.  At last it
 * interrupts one attempt after another, each a point later.
 *
 * Each attempt is a process of its own, so only the host outlives it.  The
 * caller is root, the lock is free, and waits take no time.  The example is
 * tests/unit/cli/test_driver.c.  A program tests/unit/mocked/test_walk_*.c may
 * replace single functions of the product, and so run a whole command.
 */
#ifndef TESTS_WALK_H
#define TESTS_WALK_H

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cli/driver.h"
#include "cli/interrupt.h"
#include "tests/unit/check.h"

enum walk_way { WALK_NONE, WALK_CTRL_C, WALK_FAILURE, WALK_POWER_CUT };

struct walk {
	/* Plain data, without pointers to the heap.  It has the state at the
	 * start, and gets the state at the end. */
	void *host;
	size_t size;
	/* Types the command, and returns its exit status.  Usually it calls
	 * driver_run() with the real decide() and describe(), and with an
	 * observe() and an act() that use the host.  It may use CHECK(). */
	int (*type)(void *host);

	/* The rest is optional. */
	const char *input;         /* the answers of each attempt */
	void (*boot)(void *host);  /* what a power cut does to the host */
	void (*tick)(void *host);  /* what happens while the command sleeps */
	void (*check)(void *host); /* what must hold at every point */
	/* Follows the advice of a repeated command that has failed.  Returns
	 * false if that failure is wrong. */
	bool (*mend)(void *host, const char *said);
	/* Returns true if a repeated command has failed because nothing is
	 * left. */
	bool (*is_done)(const char *said);
	/* Compares two final states; the default is memcmp(). */
	bool (*is_same)(const void *host, const void *expected);
};

#define WALK_SAID_MAX 65536
#define WALK_FAILED   "the simulated step has failed"

/* The output of the last attempt, on stdout and stderr. */
static char walk_said[WALK_SAID_MAX];

static struct {
	const struct walk *walk;
	enum walk_way way;
	unsigned point;
	int64_t slept_ms;
	struct {
		unsigned npoints;
		int nfailures;
		bool has_struck;
		bool has_mark;  /* for status, check and history */
		bool is_acting; /* a failure there may be repaired by the act */
	} * shared;
} walk_state;

/* A point of interruption.  A simulated act with several effects calls it
 * between them, and returns false if it does. */
static inline bool
walk_point(struct why *why)
{
	if (walk_state.walk->check != NULL)
		walk_state.walk->check(walk_state.walk->host);
	walk_state.shared->nfailures = check_failures;
	if (walk_state.shared->npoints++ != walk_state.point ||
	    walk_state.way == WALK_NONE)
		return true;
	walk_state.shared->has_struck = true;
	if (walk_state.way != WALK_FAILURE)
		(void)raise(walk_state.way == WALK_CTRL_C ? SIGINT : SIGKILL);
	return why_fail(why, WALK_FAILED);
}

static inline bool
walk_io_act(const struct driver_command *command, void *state,
    const struct driver_step *step, struct why *why)
{
	bool is_done;

	if (!walk_point(why))
		return false;
	walk_state.shared->is_acting = true;
	is_done = command->act(state, step, why);
	if (!walk_state.shared->has_struck)
		walk_state.shared->is_acting = false;
	return is_done && walk_point(why);
}

static inline void
walk_io_note(enum unfinished_event event)
{
	walk_state.shared->has_mark = event < UNFINISHED_GIVES_UP;
}

static inline bool
walk_io_is_root(void)
{
	return true;
}

static inline bool
walk_io_lock(
    const char *command, enum cluster_lock_scope scope, struct why *why)
{
	(void)command, (void)scope, (void)why;
	return true;
}

static inline struct moment
walk_io_now(void)
{
	return (struct moment){ 1 + walk_state.slept_ms };
}

static inline void
walk_io_sleep(unsigned ms)
{
	walk_state.slept_ms += ms;
	if (walk_state.walk->tick != NULL)
		walk_state.walk->tick(walk_state.walk->host);
}

static inline void *
walk_share(size_t size)
{
	void *memory = mmap(NULL, size, PROT_READ | PROT_WRITE,
	    MAP_SHARED | MAP_ANONYMOUS, -1, 0);

	if (memory == MAP_FAILED)
		abort();
	return memory;
}

static inline _Noreturn void
walk_child(const struct walk *walk, int out)
{
	const char *input = walk->input != NULL ? walk->input : "";
	int in = memfd_create("input", 0), status;

	if (pwrite(in, input, strlen(input), 0) < 0 ||
	    dup2(in, STDIN_FILENO) < 0 || dup2(out, STDOUT_FILENO) < 0 ||
	    dup2(out, STDERR_FILENO) < 0)
		abort();
	driver_io = (struct driver_io){ walk_io_is_root, walk_io_lock,
		walk_io_now, walk_io_sleep, walk_io_act, walk_io_note };
	(void)signal(SIGINT, SIG_DFL);
	interrupt_catch();
	check_failures = 0;
	status = walk->type(walk->host);
	walk_state.shared->nfailures = check_failures;
	(void)fflush(NULL);
	_exit(status);
}

/* Types the command once, and interrupts it at this point, if it gets there.
 * Returns its exit status, or 128 and the signal. */
static inline int
walk_attempt(const struct walk *walk, enum walk_way way, unsigned point)
{
	static struct walk shared;
	int out = memfd_create("said", 0), status = 0;
	ssize_t n;
	pid_t pid;

	if (walk_state.shared == NULL)
		walk_state.shared = walk_share(sizeof(*walk_state.shared));
	memset(walk_state.shared, 0, sizeof(*walk_state.shared));
	shared = *walk;
	shared.host = memcpy(walk_share(walk->size), walk->host, walk->size);
	walk_state.walk = &shared;
	walk_state.way = way;
	walk_state.point = point;
	(void)fflush(NULL);
	pid = fork();
	if (pid == 0)
		walk_child(&shared, out);
	CHECK_EQ(waitpid(pid, &status, 0), pid);
	n = pread(out, walk_said, sizeof(walk_said) - 1, 0);
	walk_said[n > 0 ? n : 0] = '\0';
	close(out);
	memcpy(walk->host, shared.host, walk->size);
	munmap(shared.host, walk->size);
	if (walk_state.shared->nfailures > 0)
		fputs(walk_said, stderr);
	CHECK_EQ(walk_state.shared->nfailures, 0);
	if (way == WALK_POWER_CUT && walk_state.shared->has_struck &&
	    walk->boot != NULL)
		walk->boot(walk->host);
	return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

/* Types the command without a disturbance, and returns its exit status. */
static inline int
walk_once(const struct walk *walk)
{
	return walk_attempt(walk, WALK_NONE, 0);
}

/* As walk_attempt(), but follows the advice of a refusal once.  Returns false
 * if the command has ended before that point. */
static inline bool
walk_strike(const struct walk *walk, enum walk_way way, unsigned point)
{
	int status = walk_attempt(walk, way, point);

	if (status != 0 && !walk_state.shared->has_struck &&
	    walk->mend != NULL && walk->mend(walk->host, walk_said))
		status = walk_attempt(walk, way, point);
	if (!walk_state.shared->has_struck) {
		if (status != 1 || walk->is_done == NULL ||
		    !walk->is_done(walk_said))
			CHECK_EQ(status, 0);
		CHECK(status != 0 || !walk_state.shared->has_mark);
		return false;
	}
	CHECK(way == WALK_FAILURE || walk_state.shared->has_mark);
	if (way == WALK_CTRL_C) {
		CHECK_EQ(status, 128 + SIGINT);
		CHECK_HAS(walk_said, "gaussha: interrupted: ");
	} else if (way == WALK_FAILURE &&
		   (status != 0 || !walk_state.shared->is_acting)) {
		CHECK_EQ(status, 1);
		CHECK_HAS(walk_said, WALK_FAILED);
	}
	return true;
}

/* Interrupts an attempt at each of the points from first to last. */
static inline void
walk_through(const struct walk *walk, const void *expected, enum walk_way way,
    unsigned first, unsigned last)
{
	static const char *const ways[] = { "", "Ctrl-C", "a failure",
		"a power cut" };
	int nfailures = check_failures;
	unsigned point = first;

	while (point <= last && walk_strike(walk, way, point))
		point++;
	if (point > last)
		(void)walk_strike(walk, WALK_NONE, 0);
	if (walk->is_same != NULL)
		CHECK(walk->is_same(walk->host, expected));
	else
		CHECK(IS_MEM(walk->host, expected, walk->size));
	if (check_failures > nfailures)
		fprintf(stderr,
		    "after %s at points %u to %u, the last attempt said:\n%s",
		    ways[way], first, last, walk_said);
}

/* Returns the number of points.  Leaves the host and walk_said as after the
 * undisturbed command, for the caller to check. */
static inline unsigned
walk_all(const struct walk *walk)
{
	void *start = memcpy(walk_share(walk->size), walk->host, walk->size);
	void *end = walk_share(walk->size);
	int nfailures = check_failures;
	unsigned npoints;

	CHECK_EQ(walk_once(walk), 0);
	npoints = walk_state.shared->npoints;
	CHECK_GT(npoints, 0);
	if (check_failures > nfailures)
		fputs(walk_said, stderr);
	memcpy(end, walk->host, walk->size);
	for (unsigned way = WALK_CTRL_C; way <= WALK_POWER_CUT; way++)
		for (unsigned i = 0;
		     i <= npoints && check_failures == nfailures; i++) {
			memcpy(walk->host, start, walk->size);
			walk_through(walk, end, (enum walk_way)way,
			    i < npoints ? i : 0, i);
		}
	memcpy(walk->host, start, walk->size);
	(void)walk_once(walk);
	munmap(start, walk->size);
	munmap(end, walk->size);
	return npoints;
}

#endif
