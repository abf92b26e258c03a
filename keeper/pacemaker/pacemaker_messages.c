/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/pacemaker/pacemaker_messages.h"

#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <sys/types.h>
#include <unistd.h>

#include "gauss/programs/proc_table.h"
#include "gauss/programs/process.h"
#include "keeper/databases.h"
#include "keeper/pacemaker/node_attributes.h"
#include "keeper/pacemaker/pacemaker_worker.h"
#include "keeper/qdevice_state.h"
#include "lib/log.h"
#include "lib/loop.h"

/* A changed value is sent after this delay. The loss of a node changes it, too,
 * and then the scores are more urgent. */
#define SETTLE_MS 1000
#define RETRY_MS  5000
/* Unchanged values are sent again, in case Pacemaker has lost them. */
#define AGAIN_MS 30000

struct values {
	uint32_t nanswering;
	uint8_t relay;
};

static struct {
	struct values seen, published, sent;
	bool is_published;
	struct moment changed, sent_at, failed;
} attributes;

static const char *
relay_text(uint8_t relay)
{
	static const char *const texts[] = {
		[QDEVICE_RELAY_OFF] = "off",
		[QDEVICE_RELAY_NOT_TRIED] = "not tried",
		[QDEVICE_RELAY_WORKS] = "works",
		[QDEVICE_RELAY_ONE_WAY] = "works one way",
		[QDEVICE_RELAY_NONE] = "does not relay",
	};

	return relay < sizeof(texts) / sizeof(texts[0]) ? texts[relay] : NULL;
}

static bool
is_same(const struct values *a, const struct values *b)
{
	return a->nanswering == b->nanswering && a->relay == b->relay;
}

static void
add_attribute(struct pacemaker_worker_message *message, const char *name,
    const char *value)
{
	struct pacemaker_worker_attribute *attribute =
	    &message->attributes[message->nattributes++];

	snprintf(attribute->name, sizeof(attribute->name), "%s", name);
	snprintf(attribute->value, sizeof(attribute->value), "%s", value);
}

static bool
is_gateway_due(struct moment now)
{
	if (moment_between_ms(attributes.changed, now) < SETTLE_MS ||
	    moment_between_ms(attributes.failed, now) < RETRY_MS)
		return false;
	return !attributes.is_published ||
	       !is_same(&attributes.seen, &attributes.published) ||
	       moment_between_ms(attributes.sent_at, now) >= AGAIN_MS;
}

bool
pacemaker_gateway_next(const struct qdevice_vote *vote, struct moment now,
    struct pacemaker_worker_message *ret_message)
{
	const struct values values = { vote->nanswering, vote->relay };
	const char *relay = relay_text(values.relay);
	char number[16];

	/* Older quorum devices do not report the relay: they set both
	 * attributes themselves. */
	if (relay == NULL)
		return false;
	if (!is_same(&values, &attributes.seen))
		attributes.changed = now;
	attributes.seen = values;
	if (!is_gateway_due(now))
		return false;
	memset(ret_message, 0, sizeof(*ret_message));
	snprintf(number, sizeof(number), "%u", (unsigned)values.nanswering);
	add_attribute(ret_message, "gaussha-gateway", number);
	add_attribute(ret_message, "gaussha-relay", relay);
	attributes.sent = values;
	attributes.sent_at = now;
	return true;
}

void
pacemaker_gateway_on_answer(
    const struct pacemaker_worker_answer *answer, struct moment now)
{
	attributes.is_published = answer->ok;
	attributes.published = attributes.sent;
	if (!answer->ok)
		attributes.failed = now;
}

static struct pacemaker_worker worker = { .fd = -1 };
static const struct qdevice_state *device;
/* The source of the message that is being sent: a database, this node's quorum
 * device, or none. */
static struct database *pending;
static bool is_device_pending;

static void
on_worker_answer(const struct pacemaker_worker_answer *answer)
{
	struct database *database = pending;

	if (is_device_pending)
		pacemaker_gateway_on_answer(answer, moment_now());
	is_device_pending = false;
	pending = NULL;
	if (database != NULL)
		node_attributes_on_answer(database, answer, moment_now());
}

static void worker_ready(void *context);

/* Starts a new process. The last message may not have arrived, so it counts as
 * failed and is sent again. */
static void
renew_worker(void)
{
	struct pacemaker_worker_answer answer = { .ok = false };
	struct why why;

	loop_unwatch(worker.fd);
	pacemaker_worker_stop(&worker);
	why_set(&answer.why, "the process that talks to Pacemaker has ended");
	if (!pacemaker_worker_start(&worker, &why) ||
	    !loop_watch(worker.fd, worker_ready, NULL))
		log_error("Pacemaker cannot be told anything: %s", why.text);
	on_worker_answer(&answer);
}

static void
worker_ready(void *context)
{
	struct pacemaker_worker_answer answer;
	enum worker_result received;

	(void)context;
	while ((received = pacemaker_worker_receive(&worker, &answer)) ==
	       WORKER_MESSAGE)
		on_worker_answer(&answer);
	if (received == WORKER_GONE)
		renew_worker();
	pacemaker_messages_send();
}

bool
pacemaker_messages_start(
    const struct qdevice_state *qdevice_state, struct why *why)
{
	device = qdevice_state;
	if (!pacemaker_worker_start(&worker, why))
		return false;
	why_set(why, "the process that talks to Pacemaker cannot be watched");
	return loop_watch(worker.fd, worker_ready, NULL);
}

void
pacemaker_messages_stop(void)
{
	loop_unwatch(worker.fd);
	pacemaker_worker_stop(&worker);
}

/* Sends the next message of a database. The databases take turns. */
static void
send_of_databases(struct moment now)
{
	static struct pacemaker_worker_message message;
	static unsigned turn;
	struct database *database;

	for (unsigned i = 0; pending == NULL && i < DATABASES_MAX; i++) {
		database = databases_at((turn + i) % DATABASES_MAX);
		if (database == NULL ||
		    !node_attributes_next(database, now, &message))
			continue;
		turn = (turn + i + 1) % DATABASES_MAX;
		pending = database;
		if (!pacemaker_worker_send(&worker, &message))
			renew_worker();
	}
}

static void
send_of_device(struct moment now)
{
	static struct pacemaker_worker_message message;

	if (!qdevice_state_has_recent_vote(device, now) ||
	    !pacemaker_gateway_next(&device->vote, now, &message))
		return;
	is_device_pending = true;
	if (!pacemaker_worker_send(&worker, &message))
		renew_worker();
}

void
pacemaker_messages_send(void)
{
	struct moment now = moment_now();

	if (!is_device_pending)
		send_of_databases(now);
	if (!is_device_pending && pending == NULL)
		send_of_device(now);
}

void
pacemaker_messages_repeat(bool is_controller)
{
	struct database *database;

	for (unsigned i = 0; (database = databases_at(i)) != NULL; i++)
		node_attributes_forgotten(database, is_controller);
	pacemaker_messages_send();
}

#define SEARCH_MS 1000
#define NWATCHED  (sizeof(watched) / sizeof(watched[0]))

static void (*forgotten_to)(bool is_controller);

static struct watched {
	const char *name;
	const char *what;
	bool is_controller;
	pid_t pid; /* of the last process seen */
	int fd; /* becomes readable when the process exits; -1: not found yet */
	struct moment searched_at;
} watched[] = {
	{ .name = "pacemaker-attrd", .what = "attribute manager", .fd = -1 },
	{ .name = "pacemaker-controld",
	    .what = "controller",
	    .is_controller = true,
	    .fd = -1 },
};

void
pacemaker_watch_init(void (*forgotten)(bool is_controller))
{
	forgotten_to = forgotten;
}

static void
stop_watching(struct watched *one)
{
	if (one->fd < 0)
		return;
	loop_unwatch(one->fd);
	close(one->fd);
	one->fd = -1;
}

void
pacemaker_watch_done(void)
{
	for (size_t i = 0; i < NWATCHED; i++)
		stop_watching(&watched[i]);
}

static void
on_daemon_exit(void *context)
{
	struct watched *one = context;

	stop_watching(one);
	one->pid = 0;
	one->searched_at = moment_now();
	log_info(
	    "Pacemaker's %s was restarted and forgot the attributes of this node: they are set again",
	    one->what);
	forgotten_to(one->is_controller);
}

/* If the process cannot be watched, a restart shows as a new process id. */
static void
find_daemon(struct watched *one)
{
	pid_t pid = proc_find_daemon(one->name, PACEMAKER_USER, NULL);

	if (pid != 0 && one->pid != 0 && pid != one->pid)
		on_daemon_exit(one);
	one->pid = pid;
	one->fd = pid == 0 ? -1 : process_watch(pid);
	if (one->fd >= 0 && !loop_watch(one->fd, on_daemon_exit, one)) {
		close(one->fd);
		one->fd = -1;
	}
}

void
pacemaker_watch_tick(struct moment now)
{
	for (size_t i = 0; i < NWATCHED; i++) {
		struct watched *one = &watched[i];

		if (one->fd >= 0 ||
		    moment_between_ms(one->searched_at, now) < SEARCH_MS)
			continue;
		one->searched_at = now;
		find_daemon(one);
	}
}
