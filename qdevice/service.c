/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qdevice/service.h"

#include <string.h>

#include "lib/log.h"
#include "lib/loop.h"
#include "lib/notify.h"
#include "qdevice/casting.h"
#include "qdevice/decide_exit.h"
#include "qdevice/probing.h"
#include "qdevice/worker_starter.h"

#define TICK_MS    50
#define SLEPT_MS   500  /* a longer gap between two ticks is a pause */
#define INQUIRY_MS 3000 /* a silent keeper worker hangs */

static struct quorumd quorumd = { .device_worker = { .fd = -1 },
	.keeper_worker = { .fd = -1 } };
static struct loop_timer tick;
static struct moment last_tick;
static struct moment signalled; /* when it was told to end; 0: not yet */

static void
review(struct moment now)
{
	if (quorumd.has_config && !quorumd.is_waiting &&
	    casting_review(&quorumd, now))
		probing_speak(&quorumd, now);
}

static void
heard(void)
{
	review(moment_now());
}

/* Corosync. */

static void
lose_corosync(const char *sentence, struct moment now)
{
	quorumd.is_waiting = false;
	absence_log_add(&quorumd.absence, sentence, now);
	if (!quorumd.facts.has_corosync)
		return;
	quorumd.facts.has_corosync = false;
	casting_on_ring(&quorumd, (struct ring){ .seq = 0 }, NULL, 0, now);
	review(now);
}

static bool
has_same_nodes(const struct config *a, const struct config *b)
{
	if (a->nnodes != b->nnodes || a->self != b->self)
		return false;
	for (unsigned i = 0; i < a->nnodes && i < VOTE_NODES_MAX; i++)
		if (a->nodes[i].id != b->nodes[i].id)
			return false;
	return true;
}

static void
tell_setting(const struct config *config, const struct setting *setting)
{
	if (!config->has_device) {
		log_warning("corosync.conf has no quorum device of the model "
			    "gateway: there is nothing to do until it has");
		return;
	}
	if (setting->objection.text[0] != '\0')
		log_error("half of the nodes would get no vote: %s",
		    setting->objection.text);
	if (setting->remark.text[0] != '\0')
		log_warning("%s", setting->remark.text);
	log_info("%u nodes, %u gateways of which %u must answer, asked every "
		 "%d ms",
	    config->nnodes, setting->ngateways, setting->needed,
	    (int)setting->rules.interval_ms);
}

static bool
take_key(const struct device_worker_key *key)
{
	struct device_worker_key before = quorumd.probing.key;

	quorumd.probing.key = *key;
	return key->is_there != before.is_there ||
	       !sha256_equal(key->bytes, before.bytes);
}

static void
configure(const struct config *config, const struct device_worker_key *key)
{
	bool is_new_key = take_key(key);

	if (quorumd.has_config && !is_new_key &&
	    config_equal(config, &quorumd.facts.config))
		return;
	if (quorumd.has_config &&
	    !has_same_nodes(config, &quorumd.facts.config)) {
		casting_forget(&quorumd);
		memset(
		    &quorumd.facts.liveness, 0, sizeof(quorumd.facts.liveness));
		memset(&quorumd.probing.mac_watch, 0,
		    sizeof(quorumd.probing.mac_watch));
	}
	quorumd.facts.config = *config;
	quorumd.facts.liveness.tolerance_ms =
	    (int64_t)config->tolerance_s * 1000;
	setting_read(config, &quorumd.facts.setting);
	tell_setting(config, &quorumd.facts.setting);
	quorumd.has_config = config->has_device;
	if (config->has_device)
		probing_configure(&quorumd);
	else
		probing_close(&quorumd);
}

static void
take_news(const struct device_worker_news *news, struct moment now)
{
	quorumd.beat = now;
	quorumd.is_joining = news->kind == DEVICE_WORKER_JOINS;
	switch (news->kind) {
	case DEVICE_WORKER_ABSENT:
		lose_corosync(news->why.text, now);
		return;
	case DEVICE_WORKER_CONFIG:
		if (!quorumd.facts.has_corosync)
			log_info("corosync runs; this is node %u",
			    news->config.self);
		quorumd.facts.has_corosync = true;
		memset(&quorumd.absence, 0, sizeof(quorumd.absence));
		quorumd.is_waiting &= news->config.has_device;
		configure(&news->config, &news->key);
		return;
	case DEVICE_WORKER_RING:
		quorumd.is_waiting = false;
		casting_on_ring(
		    &quorumd, news->ring, news->members, news->nmembers, now);
		review(now);
		return;
	case DEVICE_WORKER_WAITS:
		quorumd.is_waiting = true;
		return;
	case DEVICE_WORKER_BEAT:
	case DEVICE_WORKER_JOINS:
		return;
	}
}

/* Returns false if the former worker has not ended yet. If the process that
 * starts the workers fails, this daemon ends, and systemd restarts it. */
static bool
start_worker(enum worker_starter_kind kind, int *ret_fd,
    void (*ready)(void *context), const char *what)
{
	struct why why;

	switch (worker_starter_start(kind, ret_fd, &why)) {
	case WORKER_STARTER_LINGERS:
		return false;
	case WORKER_STARTER_STARTED:
		why_set(&why, "too much is watched already");
		if (loop_watch(*ret_fd, ready, NULL))
			return true;
		break;
	case WORKER_STARTER_FAILED:
		break;
	}
	log_error("%s cannot be asked: %s", what, why.text);
	loop_end();
	return false;
}

static void device_worker_ready(void *context);

static void
begin_device_worker(struct moment now)
{
	if (!start_worker(WORKER_STARTER_DEVICE, &quorumd.device_worker.fd,
		device_worker_ready, "corosync"))
		return;
	quorumd.beat = now;
	quorumd.is_joining = false;
}

/* Disconnects from the device worker, and treats corosync as dead.
 * watch_helpers() starts another worker. */
static void
lose_device_worker(const char *sentence, struct moment now)
{
	loop_unwatch(quorumd.device_worker.fd);
	device_worker_leave(&quorumd.device_worker);
	lose_corosync(sentence, now);
}

static void
device_worker_ready(void *context)
{
	static struct device_worker_news news;
	enum worker_heard what;

	(void)context;
	while ((what = device_worker_receive(&quorumd.device_worker, &news)) ==
	       WORKER_MESSAGE)
		take_news(&news, moment_now());
	if (what == WORKER_GONE)
		lose_device_worker(
		    "the process that talks to corosync has ended",
		    moment_now());
}

/* The keeper. */

static void inquirer_ready(void *context);

static void
renew_inquirer(struct moment now)
{
	struct keeper_worker_answer answer = { .ok = false };

	loop_unwatch(quorumd.keeper_worker.fd);
	keeper_worker_leave(&quorumd.keeper_worker);
	why_set(&answer.why, "the process that asks the keeper has ended");
	casting_on_answer(&quorumd, &answer, now);
	(void)start_worker(WORKER_STARTER_KEEPER, &quorumd.keeper_worker.fd,
	    inquirer_ready, "the keeper");
}

static void
inquirer_ready(void *context)
{
	static struct keeper_worker_answer answer;
	struct moment now = moment_now();
	enum worker_heard what;

	(void)context;
	while ((what = keeper_worker_receive(
		    &quorumd.keeper_worker, &answer)) == WORKER_MESSAGE)
		casting_on_answer(&quorumd, &answer, now);
	if (what == WORKER_GONE)
		renew_inquirer(now);
	review(now);
}

/* Timers. */

static void
watch_helpers(struct moment now)
{
	if (quorumd.device_worker.fd < 0)
		begin_device_worker(now);
	else if (quorumd.device_worker.fd >= 0 && !quorumd.is_joining &&
		 moment_between_ms(quorumd.beat, now) >
		     facts_hung_ms(&quorumd.facts))
		lose_device_worker("corosync does not answer", now);
	if (quorumd.casting.is_asking &&
	    moment_between_ms(quorumd.casting.asked, now) > INQUIRY_MS)
		renew_inquirer(now);
}

static void
on_tick(void *context)
{
	struct moment now = moment_now();

	(void)context;
	if (moment_between_ms(last_tick, now) > SLEPT_MS) {
		log_warning("this process stood still for %d ms: it forgets "
			    "what it knew of the network",
		    (int)moment_between_ms(last_tick, now));
		probing_forget(&quorumd, now);
		/* The workers were not silent: this process did not listen. */
		quorumd.beat = now;
		if (quorumd.casting.is_asking)
			quorumd.casting.asked = now;
	}
	last_tick = now;
	notify_tolerate(quorumd.facts.liveness.tolerance_ms);
	notify_alive(now);
	if (quorumd.has_config)
		probing_tick(&quorumd, now);
	watch_helpers(now);
	review(now);
	if (signalled.ms != 0 && decide_exit(&quorumd.facts, signalled, now))
		loop_end();
	loop_set(&tick, TICK_MS, on_tick, NULL);
}

bool
service_start(struct why *why)
{
	struct moment now = moment_now();

	peer_liveness_begin(&quorumd.facts.liveness, now);
	quorumd.beat = last_tick = now;
	if (!probing_init(&quorumd, heard, why))
		return false;
	why_set(why, "the processes that ask corosync and the keeper are not "
		     "there");
	if (!start_worker(WORKER_STARTER_DEVICE, &quorumd.device_worker.fd,
		device_worker_ready, "corosync") ||
	    !start_worker(WORKER_STARTER_KEEPER, &quorumd.keeper_worker.fd,
		inquirer_ready, "the keeper"))
		return false;
	on_tick(NULL);
	return true;
}

void
service_end_soon(void)
{
	if (signalled.ms == 0)
		signalled = moment_now();
}

/* Stops the device. First sends this node's last state several times, so that a
 * half that waits for this node to yield can continue. */
void
service_stop(void)
{
	loop_unset(&tick);
	if (quorumd.has_config)
		for (unsigned i = 0; i < 3; i++)
			probing_speak(&quorumd, moment_now());
	loop_unwatch(quorumd.keeper_worker.fd);
	keeper_worker_leave(&quorumd.keeper_worker);
	loop_unwatch(quorumd.device_worker.fd);
	device_worker_leave(&quorumd.device_worker);
	probing_close(&quorumd);
}
