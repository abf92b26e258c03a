/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/interrupt.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "lib/run.h"
#include "tests/unit/check.h"

#define LONG_MS 60000

/* A step as su runs it: its work is in another session, and ignores SIGTERM.
 * The worker has stdin open until it exits; its pid is sent there. */
static int
be_step(bool waits)
{
	pid_t worker;

	signal(SIGTERM, SIG_IGN);
	worker = fork();
	if (worker == 0) {
		(void)setsid();
		return poll(NULL, 0, LONG_MS);
	}
	signal(SIGTERM, SIG_DFL);
	while (worker > 0 && getsid(worker) != worker)
		(void)poll(NULL, 0, 1);
	return write(STDIN_FILENO, &worker, sizeof(worker)) < 0 ||
	       (waits && waitpid(worker, NULL, 0) < 0);
}

/* The step is this program again. glibc passes the arguments to constructors.
 */
static void __attribute__((constructor)) divert_step(int argc, char **argv)
{
	if (argc == 3 && strcmp(argv[1], "--be") == 0)
		_exit(be_step(strcmp(argv[2], "step") == 0));
}

static void
run_step(const char *kind, int fd, int ms)
{
	const char *const argv[] = { program_invocation_name, "--be", kind,
		NULL };
	static struct run step;

	step = (struct run){ .argv = argv,
		.input_fd = fd,
		.ends_descendants = true,
		.deadline = moment_after(moment_now(), ms) };
	(void)run(&step, NULL);
}

/* Starts a command with one step, whose stderr is *ret_fd too. */
static pid_t
start(const char *kind, int ms, int *ret_fd, pid_t *ret_worker)
{
	int fds[2];
	pid_t command;

	CHECK_EQ(socketpair(AF_UNIX, SOCK_STREAM, 0, fds), 0);
	command = fork();
	if (command == 0) {
		dup2(fds[1], STDERR_FILENO);
		signal(SIGINT, SIG_DFL);
		signal(SIGHUP, SIG_IGN);
		interrupt_catch();
		interrupt_advise("go on");
		run_step(kind, fds[1], ms);
		if (write(fds[1], "!", 1) == 1)
			(void)poll(NULL, 0, LONG_MS);
		_exit(0);
	}
	close(fds[1]);
	*ret_fd = fds[0];
	CHECK_EQ(recv(fds[0], ret_worker, sizeof(pid_t), MSG_WAITALL),
	    sizeof(pid_t));
	return command;
}

static bool
ends_by(pid_t command, int number)
{
	int status;

	return IS_EQ(kill(command, number), 0) &&
	       IS_EQ(waitpid(command, &status, 0), command) &&
	       WIFSIGNALED(status) && IS_EQ(WTERMSIG(status), number);
}

/* Returns true if no process has the other end open. */
static bool
is_closed(int fd)
{
	struct pollfd end = { fd, 0, 0 };

	return IS_EQ(poll(&end, 1, 0), 1) && IS_NE(end.revents & POLLHUP, 0);
}

static void
no_child_outlives_an_interrupted_command(void)
{
	char said[64] = "";
	pid_t worker;
	int fd;
	pid_t command = start("step", LONG_MS, &fd, &worker);

	CHECK(IS_EQ(kill(command, SIGHUP), 0) && ends_by(command, SIGINT));
	CHECK(is_closed(fd) && IS_GT(read(fd, said, sizeof(said) - 1), 0));
	CHECK_STR(said, "\ngaussha: interrupted: go on\n");
	close(fd);
}

static void
no_child_outlives_the_deadline_of_its_step(void)
{
	pid_t worker;
	char end;
	int fd;
	pid_t command = start("step", 5000, &fd, &worker);

	CHECK(IS_EQ(read(fd, &end, 1), 1) && ends_by(command, SIGKILL));
	CHECK(is_closed(fd));
	close(fd);
}

static void
a_daemon_of_a_finished_step_stays(void)
{
	pid_t worker;
	char end;
	int fd;
	pid_t command = start("daemon", LONG_MS, &fd, &worker);

	CHECK(IS_EQ(read(fd, &end, 1), 1) && ends_by(command, SIGTERM));
	CHECK(!is_closed(fd) && IS_GT(worker, 1) &&
	      IS_EQ(kill(worker, SIGKILL), 0));
	close(fd);
}

CHECK_CASES(no_child_outlives_an_interrupted_command,
    no_child_outlives_the_deadline_of_its_step,
    a_daemon_of_a_finished_step_stays)
