/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "quorumd/worker_starter.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include "lib/loop.h"
#include "lib/privilege.h"
#include "lib/why.h"
#include "lib/worker.h"
#include "protocol/client.h"
#include "quorumd/device_worker.h"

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

#define ASK_MS 1000

static void
put_foreign(const struct qdevice_foreign *foreign, char *ret_text, size_t size)
{
	const uint8_t *mac = foreign->mac;

	ret_text[0] = '\0';
	if (foreign->node != 0)
		snprintf(ret_text, size, "%u %02x:%02x:%02x:%02x:%02x:%02x",
		    foreign->node, mac[0], mac[1], mac[2], mac[3], mac[4],
		    mac[5]);
}

/* The keeper worker. It passes each question to the keeper of this node, so
 * that a keeper that hangs does not block the daemon. */
static void
query_keeper(int fd)
{
	static struct keeper_worker_question question;
	char foreign[REQUEST_TEXT_MAX];
	struct request request = { .kind = REQUEST_VOTE_STATUS,
		.vote.foreign_host = foreign };
	static struct answer answer;

	while (TEMP_FAILURE_RETRY(recv(fd, &question, sizeof(question), 0)) ==
	       (ssize_t)sizeof(question)) {
		struct keeper_worker_answer result = { .ok = false };

		untrusted_read_flag(&question.vote.may_act);
		untrusted_read_flag(&question.vote.has_gateway);
		request.vote.vote = question.vote;
		request.vote.evidence = question.evidence;
		put_foreign(&question.foreign, foreign, sizeof(foreign));
		/*
		 * Take the time before the request, so that the lease
		 * acknowledgements that the keeper reports seem a little older
		 * than they are, which is the safe side.
		 */
		result.at = moment_now();
		result.ok =
		    client_ask(&request, moment_after(moment_now(), ASK_MS),
			&answer, NULL, 0, &result.why) == CLIENT_ANSWERED &&
		    answer.kind == ANSWER_DONE;
		if (result.ok)
			result.qdevice = answer.qdevice;
		else if (result.why.text[0] == '\0')
			result.why = answer.why;
		if (send(fd, &result, sizeof(result), MSG_NOSIGNAL) < 0)
			_exit(0);
	}
}

static const struct {
	const char *name;
	void (*serve)(int fd);
} workers[WORKER_STARTER_KINDS] = {
	[WORKER_STARTER_DEVICE] = { "gaussha-vote", device_worker_main },
	[WORKER_STARTER_KEEPER] = { "gaussha-query", query_keeper },
};

/* The worker that is being started, which inherits this variable. */
static enum worker_starter_kind next_kind;

/* systemd sends SIGTERM to all processes of the unit, but the daemon needs its
 * workers until it exits (decide_exit()). They end with it. */
static void
run_worker(int fd)
{
	(void)signal(SIGTERM, SIG_IGN);
	workers[next_kind].serve(fd);
}

static void
start_worker(int fd, enum worker_starter_kind kind)
{
	static pid_t pids[WORKER_STARTER_KINDS];
	struct starter_reply reply = { .result = WORKER_STARTER_LINGERS };
	int worker_fd = -1;

	next_kind = kind;
	if (kind == WORKER_STARTER_KEEPER)
		kill_worker(&pids[kind]);
	if (has_ended(&pids[kind]))
		reply.result = worker_start(workers[kind].name, run_worker,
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

	/* Ignore SIGTERM, because the daemon still needs this process while it
	 * shuts down. */
	(void)signal(SIGTERM, SIG_IGN);
	if (!privilege_drop(NULL, 0, &reply.why)) {
		send_reply(fd, &reply, -1);
		_exit(1);
	}
	while (TEMP_FAILURE_RETRY(recv(fd, &kind, 1, 0)) == 1 &&
	       kind < WORKER_STARTER_KINDS)
		start_worker(fd, (enum worker_starter_kind)kind);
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
	ssize_t n =
	    TEMP_FAILURE_RETRY(recvmsg(starter, &message, MSG_CMSG_CLOEXEC));
	const struct cmsghdr *header = CMSG_FIRSTHDR(&message);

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

void
worker_starter_leave(int *fd)
{
	loop_unwatch(*fd);
	if (*fd >= 0)
		(void)close(*fd);
	*fd = -1;
}
