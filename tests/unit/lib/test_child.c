/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/unit/check.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "lib/child.h"

#define LONG_MS  60000
#define SHORT_MS 50

static struct moment
in_ms(int64_t ms)
{
	return moment_after(moment_now(), ms);
}

static bool
has_no_children(void)
{
	return IS_EQ(waitpid(-1, NULL, WNOHANG), -1) && IS_EQ(errno, ECHILD);
}

static char large[300000]; /* more than a pipe holds */

static bool
reply_large(const void *context, int reply_fd)
{
	memset(large, *(const char *)context, sizeof(large));
	return child_reply(reply_fd, large, sizeof(large));
}

static void
a_large_reply_arrives_whole(void)
{
	CHECK(
	    child_call(reply_large, "x", in_ms(LONG_MS), large, sizeof(large)));
	CHECK_EQ(large[0], 'x');
	CHECK(IS_MEM(large, large + 1, sizeof(large) - 1));
	CHECK(has_no_children());
}

static bool
reply_two_bytes(const void *context, int reply_fd)
{
	return child_reply(reply_fd, "ab", 2) && context != NULL;
}

static bool
reply_two_bytes_and_hang(const void *context, int reply_fd)
{
	return reply_two_bytes(context, reply_fd) && pause() == 0;
}

static void
half_a_reply_is_none(void)
{
	char reply[4] = "xyz";

	CHECK(!child_call(
	    reply_two_bytes, "", in_ms(LONG_MS), reply, sizeof(reply)));
	CHECK(IS_MEM(reply, "\0\0\0", sizeof(reply)));
}

static void
a_child_that_hangs_is_killed_at_the_deadline(void)
{
	struct moment deadline = in_ms(SHORT_MS);
	struct child child;
	char reply[4];
	pid_t pid;

	CHECK(child_start(reply_two_bytes_and_hang, "", &child));
	pid = child.pid;
	CHECK(!child_receive(&child, deadline, reply, sizeof(reply)));
	CHECK_EQ(moment_left_ms(deadline, moment_now()), 0);
	CHECK(!child_wait(&child, in_ms(SHORT_MS)));
	child_end(&child);
	CHECK(!child.has_succeeded);
	/* On a busy host the child may die only after CHILD_KILL_MS. */
	(void)waitpid(pid, NULL, 0);
	CHECK(has_no_children());
}

static void
a_reply_that_has_arrived_is_not_late(void)
{
	struct child child;
	char first, second;

	CHECK(child_start(reply_two_bytes, "", &child));
	CHECK(child_receive(&child, in_ms(LONG_MS), &first, 1));
	CHECK(child_receive(&child, in_ms(-1), &second, 1));
	CHECK_EQ(second, 'b');
	child_end(&child);
}

static void
the_result_of_the_function_is_known_after_the_wait(void)
{
	struct child child;

	CHECK(child_start(reply_large, "x", &child));
	CHECK(child_wait(&child, in_ms(LONG_MS)) && child.has_succeeded);
	CHECK(child_start(reply_two_bytes, NULL, &child));
	CHECK(child_wait(&child, in_ms(LONG_MS)) && !child.has_succeeded);
	CHECK(has_no_children());
}

static void
an_abandoned_child_runs_on(void)
{
	struct child child;
	char reply[2];
	pid_t pid;

	CHECK(child_start(reply_two_bytes_and_hang, "", &child));
	pid = child.pid;
	CHECK(child_receive(&child, in_ms(LONG_MS), reply, sizeof(reply)));
	child_abandon(&child);
	CHECK_EQ(waitpid(pid, NULL, WNOHANG), 0);
	if (pid > 0)
		CHECK(IS_EQ(kill(pid, SIGKILL), 0) &&
		      IS_EQ(waitpid(pid, NULL, 0), pid));
}

static bool
is_silent(void)
{
	struct stat null, st;

	for (int fd = 0; fd < 3; fd++)
		if (stat("/dev/null", &null) != 0 || fstat(fd, &st) != 0 ||
		    st.st_rdev != null.st_rdev)
			return false;
	return true;
}

static bool
reply_is_silent(const void *context, int reply_fd)
{
	bool reply = is_silent();

	(void)context;
	return child_reply(reply_fd, &reply, sizeof(reply));
}

static void
a_child_does_not_keep_the_callers_output(void)
{
	bool reply;

	CHECK(child_call(reply_is_silent, NULL, in_ms(LONG_MS), &reply,
		  sizeof(reply)) &&
	      reply);
}

static void
a_caller_may_have_closed_its_input_and_output(void)
{
	int output = dup(STDOUT_FILENO);
	bool reply, has_replied;

	close(STDIN_FILENO);
	close(STDOUT_FILENO);
	has_replied = child_call(
	    reply_is_silent, NULL, in_ms(LONG_MS), &reply, sizeof(reply));
	CHECK_EQ(dup2(output, STDOUT_FILENO), STDOUT_FILENO);
	CHECK(has_replied && reply);
}

static void
a_child_that_cannot_start_never_replies(void)
{
	struct rlimit former, none;
	struct child child;
	char reply;

	CHECK_EQ(getrlimit(RLIMIT_NOFILE, &former), 0);
	none = (struct rlimit){ 0, former.rlim_max };
	CHECK_EQ(setrlimit(RLIMIT_NOFILE, &none), 0);
	CHECK(
	    !child_start(reply_two_bytes, "", &child) && IS_EQ(errno, EMFILE));
	CHECK_EQ(setrlimit(RLIMIT_NOFILE, &former), 0);
	CHECK(!child_receive(&child, in_ms(LONG_MS), &reply, 1));
	child_end(&child);
	CHECK(!child.has_succeeded);
}

struct surroundings {
	char name[16], directory[2];
	bool leads_session;
	bool is_silent, blocks_signals, has_other_fd;
};

static void __attribute__((noreturn)) report_surroundings(int fd)
{
	struct surroundings own = { .leads_session = getsid(0) == getpid(),
		.is_silent = is_silent() };
	sigset_t blocked;

	(void)prctl(PR_GET_NAME, own.name);
	sigprocmask(SIG_SETMASK, NULL, &blocked);
	own.blocks_signals = sigismember(&blocked, SIGTERM) == 1;
	for (int other = 3; other < 64; other++)
		own.has_other_fd |= other != fd && fcntl(other, F_GETFD) >= 0;
	_exit(getcwd(own.directory, sizeof(own.directory)) == NULL ||
	      !child_reply(fd, &own, sizeof(own)));
}

static void
a_detached_process_keeps_only_what_it_is_given(void)
{
	struct surroundings its = { 0 };
	sigset_t blocked;
	int ends[2], side;

	CHECK_EQ(pipe(ends), 0);
	side = child_detach("detached", (int *const[]){ &ends[1] }, 1);
	if (side == 0)
		report_surroundings(ends[1]);
	CHECK_EQ(side, 1);
	close(ends[1]);
	CHECK_EQ(read(ends[0], &its, sizeof(its)), sizeof(its));
	CHECK_STR(its.name, "detached");
	CHECK_STR(its.directory, "/");
	CHECK(its.leads_session);
	CHECK(its.is_silent && its.blocks_signals && !its.has_other_fd);
	CHECK(has_no_children());
	sigprocmask(SIG_SETMASK, NULL, &blocked);
	CHECK_EQ(sigismember(&blocked, SIGTERM), 0);
}

CHECK_CASES(a_large_reply_arrives_whole, half_a_reply_is_none,
    a_child_that_hangs_is_killed_at_the_deadline,
    a_reply_that_has_arrived_is_not_late,
    the_result_of_the_function_is_known_after_the_wait,
    an_abandoned_child_runs_on, a_child_does_not_keep_the_callers_output,
    a_caller_may_have_closed_its_input_and_output,
    a_child_that_cannot_start_never_replies,
    a_detached_process_keeps_only_what_it_is_given)
