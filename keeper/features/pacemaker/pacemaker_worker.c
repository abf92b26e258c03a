/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/pacemaker/pacemaker_worker.h"

#include <errno.h>
#include <sys/socket.h>
#include <unistd.h>

#include "lib/worker.h"

/* Time limit for one message. It is long enough for one of Pacemaker's daemons
 * to be restarted. */
#define MESSAGE_MS 5000

static bool
publish_attributes(const struct pacemaker_worker_message *message,
    struct moment deadline, struct why *why)
{
	struct attribute attributes[PACEMAKER_WORKER_ATTRIBUTES_MAX];
	struct attribute lasting = { .name = NULL };
	unsigned n = 0;

	for (unsigned i = 0; i < message->nattributes; i++) {
		const struct pacemaker_worker_attribute *from =
		    &message->attributes[i];
		struct attribute *to =
		    from->lasts ? &lasting : &attributes[n++];

		to->name = from->name;
		to->value = from->value[0] != '\0' ? from->value : NULL;
	}
	if (message->after_join &&
	    !pacemaker_has_joined(message->node, deadline, why))
		return false;
	return pacemaker_set_attributes(attributes, n, deadline, why) &&
	       (!message->after_join ||
		   pacemaker_refresh_attributes(deadline, why)) &&
	       (lasting.name == NULL || pacemaker_set_permanent(&lasting,
					    message->node, deadline, why));
}

static void
serve_messages(int fd)
{
	static struct pacemaker_worker_message message;

	while (TEMP_FAILURE_RETRY(recv(fd, &message, sizeof(message), 0)) ==
		   (ssize_t)sizeof(message) &&
	       message.nattributes <= PACEMAKER_WORKER_ATTRIBUTES_MAX) {
		struct moment deadline = moment_after(moment_now(), MESSAGE_MS);
		struct pacemaker_worker_answer answer = { .ok = false };

		answer.ok =
		    message.is_failure
			? pacemaker_report_failure(
			      message.resource, deadline, &answer.why)
			: publish_attributes(&message, deadline, &answer.why);
		if (send(fd, &answer, sizeof(answer), MSG_NOSIGNAL) < 0)
			return;
	}
}

bool
pacemaker_worker_start(
    struct pacemaker_worker *pacemaker_worker, struct why *why)
{
	return worker_start("gausshad-attrd", serve_messages,
	    &pacemaker_worker->fd, &pacemaker_worker->pid, why);
}

/* Kills the worker. Its children, the tools that it runs, die with it
 * (PR_SET_PDEATHSIG). */
void
pacemaker_worker_stop(struct pacemaker_worker *pacemaker_worker)
{
	worker_stop(&pacemaker_worker->fd, &pacemaker_worker->pid);
}

bool
pacemaker_worker_send(struct pacemaker_worker *pacemaker_worker,
    const struct pacemaker_worker_message *message)
{
	return worker_send(pacemaker_worker->fd, message, sizeof(*message));
}

enum worker_result
pacemaker_worker_receive(struct pacemaker_worker *pacemaker_worker,
    struct pacemaker_worker_answer *ret_answer)
{
	enum worker_result received = worker_receive(
	    pacemaker_worker->fd, ret_answer, sizeof(*ret_answer));

	if (received == WORKER_MESSAGE) {
		untrusted_read_flag(&ret_answer->ok);
		UNTRUSTED_END_TEXT(ret_answer->why.text);
	}
	return received;
}
