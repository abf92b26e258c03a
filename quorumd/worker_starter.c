/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "quorumd/worker_starter.h"

#include <errno.h>
#include <signal.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include "lib/privilege.h"
#include "lib/why.h"
#include "lib/worker.h"
#include "quorumd/device_worker.h"
#include "quorumd/keeper_worker.h"

/* How long the daemon waits for a new worker. A fork takes a millisecond;
 * systemd kills a daemon that hangs for 5 s. */
#define ANSWER_S 2

struct starter_reply {
	enum worker_starter_result result;
	struct why why;
};

union control_buffer {
	struct cmsghdr header;
	char bytes[CMSG_SPACE(sizeof(int))];
};

/* The code below runs in the child process. */

static void
send_reply(int fd, struct starter_reply *reply, int worker_fd)
{
	union control_buffer control = { .header = {
					     .cmsg_len = CMSG_LEN(sizeof(int)),
					     .cmsg_level = SOL_SOCKET,
					     .cmsg_type = SCM_RIGHTS } };
	struct iovec part = { reply, sizeof(*reply) };
	struct msghdr message = { .msg_iov = &part, .msg_iovlen = 1 };

	if (worker_fd >= 0) {
		memcpy(
		    CMSG_DATA(&control.header), &worker_fd, sizeof(worker_fd));
		message.msg_control = &control;
		message.msg_controllen = sizeof(control);
	}
	if (sendmsg(fd, &message, MSG_NOSIGNAL) < 0)
		_exit(0); /* the daemon has ended */
}

static bool
has_ended(pid_t *pid)
{
	if (*pid != 0 && waitpid(*pid, NULL, WNOHANG) != 0)
		*pid = 0;
	return *pid == 0;
}

static void
kill_worker(pid_t *pid)
{
	if (has_ended(pid))
		return;
	(void)kill(*pid, SIGKILL);
	while (waitpid(*pid, NULL, 0) < 0 && errno == EINTR)
		;
	*pid = 0;
}

/* systemd sends SIGTERM to all processes of the unit, but the daemon needs its
 * workers until it exits (decide_exit()). They end with it. */
static void
run_device_worker(int fd)
{
	(void)signal(SIGTERM, SIG_IGN);
	device_worker_main(fd);
}

static void
run_keeper_worker(int fd)
{
	(void)signal(SIGTERM, SIG_IGN);
	keeper_worker_main(fd);
}

static void
start_worker(int fd, enum worker_starter_kind kind)
{
	static const struct {
		const char *name;
		void (*serve)(int fd);
	} workers[WORKER_STARTER_KINDS] = {
		[WORKER_STARTER_DEVICE] = { "gaussha-vote", run_device_worker },
		[WORKER_STARTER_KEEPER] = { "gaussha-query",
		    run_keeper_worker },
	};
	static pid_t pids[WORKER_STARTER_KINDS];
	struct starter_reply reply = { .result = WORKER_STARTER_LINGERS };
	int worker_fd = -1;

	if (kind == WORKER_STARTER_KEEPER)
		kill_worker(&pids[kind]);
	if (has_ended(&pids[kind]))
		reply.result =
		    worker_start(workers[kind].name, workers[kind].serve,
			&worker_fd, &pids[kind], &reply.why)
			? WORKER_STARTER_STARTED
			: WORKER_STARTER_FAILED;
	send_reply(fd, &reply, worker_fd);
	if (worker_fd >= 0)
		close(worker_fd);
}

static void
serve(int fd)
{
	struct starter_reply reply = { .result = WORKER_STARTER_FAILED };
	uint8_t kind;
	ssize_t n;

	/* Ignore SIGTERM, because the daemon still needs this process while it
	 * shuts down. */
	(void)signal(SIGTERM, SIG_IGN);
	if (!privilege_drop(NULL, 0, &reply.why)) {
		send_reply(fd, &reply, -1);
		_exit(1);
	}
	for (;;) {
		n = recv(fd, &kind, sizeof(kind), 0);
		if (n == (ssize_t)sizeof(kind) && kind < WORKER_STARTER_KINDS)
			start_worker(fd, (enum worker_starter_kind)kind);
		else if (n >= 0 || errno != EINTR)
			_exit(0);
	}
}

/* The code below runs in the daemon. */

static int starter = -1;

bool
worker_starter_open(struct why *why)
{
	const struct timeval timeout = { .tv_sec = ANSWER_S };
	pid_t pid;

	if (!worker_start("gaussha-starter", serve, &starter, &pid, why))
		return false;
	(void)setsockopt(
	    starter, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof(timeout));
	return true;
}

static bool
receive_reply(struct starter_reply *ret_reply, int *ret_fd)
{
	union control_buffer control = { .bytes = { 0 } };
	struct iovec part = { ret_reply, sizeof(*ret_reply) };
	struct msghdr message = { .msg_iov = &part,
		.msg_iovlen = 1,
		.msg_control = &control,
		.msg_controllen = sizeof(control) };
	const struct cmsghdr *header;
	ssize_t n;

	do
		n = recvmsg(starter, &message, MSG_CMSG_CLOEXEC);
	while (n < 0 && errno == EINTR);
	header = CMSG_FIRSTHDR(&message);
	if (header != NULL && header->cmsg_type == SCM_RIGHTS)
		memcpy(ret_fd, CMSG_DATA(header), sizeof(*ret_fd));
	return n == (ssize_t)sizeof(*ret_reply);
}

enum worker_starter_result
worker_starter_start(
    enum worker_starter_kind kind, int *ret_fd, struct why *why)
{
	uint8_t order = (uint8_t)kind;
	struct starter_reply reply = { .result = WORKER_STARTER_FAILED };

	*ret_fd = -1;
	if (send(starter, &order, sizeof(order), MSG_NOSIGNAL) ==
		(ssize_t)sizeof(order) &&
	    receive_reply(&reply, ret_fd)) {
		*why = reply.why;
		return reply.result;
	}
	why_set(why, "the process that starts it does not answer");
	return WORKER_STARTER_FAILED;
}
