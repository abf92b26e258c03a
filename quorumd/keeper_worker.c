/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "quorumd/keeper_worker.h"

#include <errno.h>
#include <stdio.h>
#include <sys/socket.h>
#include <unistd.h>

#include "lib/worker.h"
#include "protocol/client.h"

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

void
keeper_worker_main(int fd)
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
