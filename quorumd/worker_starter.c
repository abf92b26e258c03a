/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "quorumd/worker_starter.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "lib/file.h"
#include "lib/loop.h"
#include "lib/privilege.h"
#include "protocol/client.h"
#include "quorumd/device_worker.h"

/* How long the daemon waits for a new worker. A fork takes a millisecond;
 * systemd kills a daemon that hangs for 5 s. */
#define ANSWER_S 2

struct starter_reply {
	enum worker_starter_result result;
	struct why why;
};

/* The code below runs in the child process. */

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

	(void)signal(SIGTERM, SIG_IGN); /* as in run_device_worker() */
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
		result.ok = client_ask(&request, moment_in(ASK_MS), &answer,
				NULL, 0, &result.why) == CLIENT_ANSWERED &&
			    answer.kind == ANSWER_DONE;
		if (result.ok)
			result.qdevice = answer.qdevice;
		else if (result.why.text[0] == '\0')
			result.why = answer.why;
		if (send(fd, &result, sizeof(result), MSG_NOSIGNAL) < 0)
			_exit(0);
	}
}

/* systemd sends SIGTERM to all processes of the unit, but the daemon needs its
 * workers until it exits (decide_exit()). They end with it. */
static void
run_device_worker(int fd)
{
	(void)signal(SIGTERM, SIG_IGN);
	device_worker_main(fd);
}

/* Returns false if the daemon has ended. */
static bool
start_worker(int fd, enum worker_starter_kind kind)
{
	static pid_t pids[WORKER_STARTER_KINDS];
	bool is_device = kind == WORKER_STARTER_DEVICE;
	struct starter_reply reply = { .result = WORKER_STARTER_LINGERS };
	SCOPED_FD worker_fd = -1;
	pid_t *pid = &pids[kind];

	if (*pid > 0 && !is_device)
		(void)kill(*pid, SIGKILL);
	if (*pid <= 0 || TEMP_FAILURE_RETRY(
			     waitpid(*pid, NULL, is_device ? WNOHANG : 0)) != 0)
		reply.result =
		    worker_start(is_device ? "gaussha-vote" : "gaussha-query",
			is_device ? run_device_worker : query_keeper,
			&worker_fd, pid, &reply.why)
			? WORKER_STARTER_STARTED
			: WORKER_STARTER_FAILED;
	return worker_send_with(fd, &reply, sizeof(reply), worker_fd);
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
		(void)worker_send(fd, &reply, sizeof(reply));
		_exit(1);
	}
	while (TEMP_FAILURE_RETRY(recv(fd, &kind, 1, 0)) == 1 &&
	       kind < WORKER_STARTER_KINDS &&
	       start_worker(fd, (enum worker_starter_kind)kind))
		continue;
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
	_Alignas(struct cmsghdr) char control[CMSG_SPACE(sizeof(int))] = { 0 };
	struct iovec part = { ret_reply, sizeof(*ret_reply) };
	struct msghdr message = { .msg_iov = &part,
		.msg_iovlen = 1,
		.msg_control = control,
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
	file_close(fd);
}
