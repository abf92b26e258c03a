/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/pacemaker/pacemaker_messages.h"

#include <errno.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "keeper/keeper.h"
#include "lib/array.h"
#include "lib/log.h"
#include "lib/loop.h"
#include "lib/proc_table.h"
#include "lib/text.h"
#include "protocol/properties.h"

/* The worker, which runs Pacemaker's tools. */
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

	EACH_OF (from, message->attributes, message->nattributes) {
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
		struct moment deadline = moment_in(MESSAGE_MS);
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

/* The attributes of the quorum device. */

/* A changed gateway attribute is sent after this delay. The loss of a node
 * changes these attributes too, and then the promotion scores must go first. */
#define SETTLE_MS 1000
#define RETRY_MS  5000
/* Unchanged values are sent again, in case Pacemaker has lost them. */
#define AGAIN_MS 30000

static const char *const relay_texts[] = {
	[QDEVICE_RELAY_OFF] = "off",
	[QDEVICE_RELAY_NOT_TRIED] = "not tried",
	[QDEVICE_RELAY_WORKS] = "works",
	[QDEVICE_RELAY_ONE_WAY] = "works one way",
	[QDEVICE_RELAY_NONE] = "does not relay",
};

static bool
is_same(const struct gateway_values *a, const struct gateway_values *b)
{
	return a->nanswering == b->nanswering && a->relay == b->relay;
}

static void
add_attribute(struct pacemaker_worker_message *message, const char *name,
    const char *value)
{
	struct pacemaker_worker_attribute *attribute =
	    &message->attributes[message->nattributes++];

	TEXT_COPY(attribute->name, name);
	TEXT_COPY(attribute->value, value);
}

static bool
is_gateway_due(const struct pacemaker_gateway *gateway, struct moment now)
{
	if (moment_between_ms(gateway->changed, now) < SETTLE_MS ||
	    moment_between_ms(gateway->failed, now) < RETRY_MS)
		return false;
	return !gateway->is_published ||
	       !is_same(&gateway->seen, &gateway->published) ||
	       moment_between_ms(gateway->sent_at, now) >= AGAIN_MS;
}

bool
pacemaker_gateway_next(struct pacemaker_gateway *gateway,
    const struct qdevice_vote *vote, struct moment now,
    struct pacemaker_worker_message *ret_message)
{
	const struct gateway_values values = { vote->nanswering, vote->relay };
	char number[16];

	if (values.relay >= sizeof(relay_texts) / sizeof(relay_texts[0]) ||
	    relay_texts[values.relay] == NULL)
		return false;
	if (!is_same(&values, &gateway->seen))
		gateway->changed = now;
	gateway->seen = values;
	if (!is_gateway_due(gateway, now))
		return false;
	memset(ret_message, 0, sizeof(*ret_message));
	TEXT_FORMAT(number, "%u", (unsigned)values.nanswering);
	add_attribute(ret_message, ATTRIBUTE_NAME_GATEWAY, number);
	add_attribute(
	    ret_message, ATTRIBUTE_NAME_RELAY, relay_texts[values.relay]);
	gateway->sent = values;
	gateway->sent_at = now;
	return true;
}

void
pacemaker_gateway_on_answer(struct pacemaker_gateway *gateway,
    const struct pacemaker_worker_answer *answer, struct moment now)
{
	gateway->is_published = answer->ok;
	gateway->published = gateway->sent;
	if (!answer->ok)
		gateway->failed = now;
}

static void
on_worker_answer(
    struct keeper *keeper, const struct pacemaker_worker_answer *answer)
{
	struct pacemaker_messages *messages = &keeper->pacemaker_messages;
	struct database *database = messages->pending;

	if (messages->is_device_pending)
		pacemaker_gateway_on_answer(
		    &messages->gateway, answer, keeper_now(keeper));
	messages->is_device_pending = false;
	messages->pending = NULL;
	if (database != NULL)
		node_attributes_on_answer(database, answer, keeper_now(keeper));
}

/* Replaces the worker process. The last message may not have reached Pacemaker,
 * so it counts as failed and is sent again. */
static void
renew_worker(struct keeper *keeper)
{
	struct pacemaker_worker_answer answer = { .ok = false };
	struct why why;

	pacemaker_messages_stop(keeper);
	why_set(&answer.why, "the process that talks to Pacemaker has ended");
	if (!pacemaker_messages_start(keeper, &why))
		log_error("Pacemaker cannot be told anything: %s", why.text);
	on_worker_answer(keeper, &answer);
}

static void
worker_ready(void *context)
{
	struct keeper *keeper = context;
	struct pacemaker_worker_answer answer;
	enum worker_result received;

	while ((received = keeper->io->worker_receive(
		    keeper->pacemaker_messages.fd, &answer, sizeof(answer))) ==
	       WORKER_MESSAGE) {
		untrusted_read_flag(&answer.ok);
		UNTRUSTED_END_TEXT(answer.why.text);
		on_worker_answer(keeper, &answer);
	}
	if (received == WORKER_GONE)
		renew_worker(keeper);
	pacemaker_messages_send(keeper, keeper_now(keeper));
}

bool
pacemaker_messages_start(struct keeper *keeper, struct why *why)
{
	struct pacemaker_messages *messages = &keeper->pacemaker_messages;

	if (!keeper->io->worker_start("gausshad-attrd", serve_messages,
		&messages->fd, &messages->pid, why))
		return false;
	why_set(why, "the process that talks to Pacemaker cannot be watched");
	return keeper->io->loop_watch(messages->fd, worker_ready, keeper);
}

/* The tools that the worker runs die with it (PR_SET_PDEATHSIG). */
void
pacemaker_messages_stop(struct keeper *keeper)
{
	struct pacemaker_messages *messages = &keeper->pacemaker_messages;

	keeper->io->loop_unwatch(messages->fd);
	keeper->io->worker_stop(&messages->fd, &messages->pid);
}

/* The databases take turns, and go before the quorum device. */
void
pacemaker_messages_send(struct keeper *keeper, struct moment now)
{
	static struct pacemaker_worker_message message;
	struct pacemaker_messages *messages = &keeper->pacemaker_messages;

	if (messages->is_device_pending)
		return;
	for (unsigned i = 0; messages->pending == NULL && i < DATABASES_MAX;
	     i++) {
		struct database *database =
		    databases_at(keeper, (messages->turn + i) % DATABASES_MAX);

		if (database == NULL ||
		    !node_attributes_next(database, now, &message))
			continue;
		messages->turn = (messages->turn + i + 1) % DATABASES_MAX;
		messages->pending = database;
		if (!keeper->io->worker_send(
			messages->fd, &message, sizeof(message)))
			renew_worker(keeper);
	}
	if (messages->pending != NULL ||
	    !qdevice_state_has_recent_vote(&keeper->qdevice_state, now) ||
	    !pacemaker_gateway_next(
		&messages->gateway, &keeper->qdevice_state.vote, now, &message))
		return;
	messages->is_device_pending = true;
	if (!keeper->io->worker_send(messages->fd, &message, sizeof(message)))
		renew_worker(keeper);
}

/* Sends all attributes again, because a daemon of Pacemaker was restarted and
 * has lost them. is_controller: it was the controller, not the attribute
 * manager. */
static void
repeat_attributes(struct keeper *keeper, bool is_controller)
{
	DATABASES_EACH (database, keeper)
		node_attributes_forgotten(database, is_controller);
	pacemaker_messages_send(keeper, keeper_now(keeper));
}

#define SEARCH_MS 1000

void
pacemaker_watch_init(struct keeper *keeper)
{
	keeper->pacemaker_daemons[0] =
	    (struct pacemaker_daemon){ .keeper = keeper,
		    .name = "pacemaker-attrd",
		    .what = "attribute manager",
		    .fd = -1 };
	keeper->pacemaker_daemons[1] =
	    (struct pacemaker_daemon){ .keeper = keeper,
		    .name = "pacemaker-controld",
		    .what = "controller",
		    .is_controller = true,
		    .fd = -1 };
}

static void
stop_watching(const struct keeper *keeper, struct pacemaker_daemon *one)
{
	if (one->fd < 0)
		return;
	keeper->io->loop_unwatch(one->fd);
	keeper->io->close(one->fd);
	one->fd = -1;
}

void
pacemaker_watch_done(struct keeper *keeper)
{
	EACH_OF (pacemaker_daemon, keeper->pacemaker_daemons, PACEMAKER_DAEMONS)
		stop_watching(keeper, pacemaker_daemon);
}

static void
on_daemon_exit(void *context)
{
	struct pacemaker_daemon *one = context;
	struct keeper *keeper = one->keeper;

	stop_watching(keeper, one);
	one->pid = 0;
	one->has_exited = true;
	one->searched_at = keeper_now(keeper);
	log_info(
	    "Pacemaker's %s was restarted and forgot the attributes of this node: they are set again",
	    one->what);
	repeat_attributes(keeper, one->is_controller);
}

/* Finds the daemon's process and watches for its exit. If it cannot be watched,
 * a restart is detected here, by the changed process id. */
static void
find_daemon(struct keeper *keeper, struct pacemaker_daemon *one)
{
	const struct keeper_io *io = keeper->io;
	pid_t pid = io->proc_find_daemon(one->name, PACEMAKER_USER, NULL);

	if (pid != 0 && one->pid != 0 && pid != one->pid)
		on_daemon_exit(one);
	/*
	 * Send the attributes again: those sent after the exit may have gone to
	 * a process that has since died too.
	 */
	else if (pid != 0 && one->has_exited)
		repeat_attributes(keeper, one->is_controller);
	one->has_exited &= pid == 0;
	one->pid = pid;
	one->fd = pid == 0 ? -1 : io->process_watch(pid);
	if (one->fd >= 0 && !io->loop_watch(one->fd, on_daemon_exit, one)) {
		io->close(one->fd);
		one->fd = -1;
	}
}

void
pacemaker_watch_tick(struct keeper *keeper, struct moment now)
{
	EACH_OF (one, keeper->pacemaker_daemons, PACEMAKER_DAEMONS) {
		if (one->fd >= 0 ||
		    moment_between_ms(one->searched_at, now) < SEARCH_MS)
			continue;
		one->searched_at = now;
		find_daemon(keeper, one);
	}
}
