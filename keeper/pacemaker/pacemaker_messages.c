/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/pacemaker/pacemaker_messages.h"

#include <stddef.h>

#include "keeper/databases.h"
#include "keeper/pacemaker/gateway_attributes.h"
#include "keeper/pacemaker/node_attributes.h"
#include "keeper/pacemaker/pacemaker_worker.h"
#include "keeper/qdevice_state.h"
#include "lib/log.h"
#include "lib/loop.h"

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
		gateway_attributes_on_answer(answer, moment_now());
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
	enum worker_heard received;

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
		if (!pacemaker_worker_tell(&worker, &message))
			renew_worker();
	}
}

static void
send_of_device(struct moment now)
{
	static struct pacemaker_worker_message message;

	if (!qdevice_state_is_told(device, now) ||
	    !gateway_attributes_next(&device->vote, now, &message))
		return;
	is_device_pending = true;
	if (!pacemaker_worker_tell(&worker, &message))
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
