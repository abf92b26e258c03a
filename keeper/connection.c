/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/connection.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cpg/corosync_service.h"
#include "cpg/corosync_worker.h"
#include "lib/fnv1a.h"
#include "lib/log.h"
#include "lib/loop.h"
#include "lib/moment.h"
#include "ocf/pacemaker.h"

#define RETRY_MS      500 /* between two attempts to join */
#define SEND_AGAIN_MS 5   /* while the corosync worker is busy */
#define QUEUE_BYTES   (256 * 1024)
/* After this silence corosync counts as dead. Must be less than any T_wait
 * (lease_time.h), otherwise a keeper that receives nothing could consider the
 * other nodes dead. */
#define SILENT_MS 2000
/* The same before this keeper has joined the group. It may be longer, because
 * nothing depends on this keeper yet. */
#define JOIN_MS  30000
#define CHECK_MS 250

static struct {
	const struct connection_listener *listener;
	void *context;
	uint32_t nodeid;
	struct corosync_worker worker;
	bool is_there; /* this keeper is connected to corosync */
	struct moment received_at;
	struct corosync_worker_nodes nodes;
	struct tally tally;
	bool is_broken;  /* close the connection when no callback is running */
	bool is_leaving; /* connection_leave() was called, for leave_ms */
	int64_t leave_ms;
	struct absence_log absence;
	struct loop_timer retry, again, check_silence;

	struct partition_group members;
	bool is_excluded[PARTITION_NODES_MAX]; /* by index in members */
	bool is_regrouped; /* the listener does not know the new group yet */
	struct partition_verdict verdict;

	/* Messages to be sent, each as its length and its bytes. */
	unsigned char queue[QUEUE_BYTES];
	size_t nqueue;
} us = { .worker = { .fd = -1 } };

static void open_all(void *context);

static void
close_all(int64_t retry_ms)
{
	bool was_in = us.members.nnodes > 0;

	if (us.worker.fd >= 0)
		loop_unwatch(us.worker.fd);
	corosync_worker_stop(&us.worker);
	us.is_there = false;
	us.is_broken = false;
	us.is_leaving = false;
	us.is_regrouped = false;
	us.nqueue = 0;
	loop_unset(&us.again);
	loop_unset(&us.check_silence);
	memset(&us.members, 0, sizeof(us.members));
	memset(us.is_excluded, 0, sizeof(us.is_excluded));
	memset(&us.verdict, 0, sizeof(us.verdict));
	if (was_in) {
		us.listener->verdict(us.context, &us.verdict, NULL);
		us.listener->group(us.context, &us.members);
	}
	if (retry_ms >= 0)
		loop_set(&us.retry, retry_ms, open_all, NULL);
}

static bool
was_excluded(uint32_t node)
{
	for (unsigned i = 0; i < us.members.nnodes; i++)
		if (us.members.nodes[i] == node)
			return us.is_excluded[i];
	return false;
}

/* Reports the members that are not excluded. */
static void
report_group(void)
{
	struct partition_group group = { .ring = us.members.ring };

	if (!us.is_regrouped)
		return;
	us.is_regrouped = false;
	for (unsigned i = 0; i < us.members.nnodes; i++)
		if (!us.is_excluded[i])
			group.nodes[group.nnodes++] = us.members.nodes[i];
	if (was_excluded(us.nodeid))
		memset(&group, 0, sizeof(group));
	us.listener->group(us.context, &group);
}

void
connection_exclude(uint32_t node, bool excluded)
{
	for (unsigned i = 0; i < us.members.nnodes; i++)
		if (us.members.nodes[i] == node &&
		    us.is_excluded[i] != excluded) {
			us.is_excluded[i] = excluded;
			us.is_regrouped = true;
		}
	report_group();
}

static int
by_number(const void *a, const void *b)
{
	uint32_t left = *(const uint32_t *)a, right = *(const uint32_t *)b;

	return (left > right) - (left < right);
}

/* Sorts the nodes and removes duplicates. A second process on a node is not a
 * working keeper, because its store worker does not get the lock. */
static unsigned
sort_unique(uint32_t *nodes, unsigned n)
{
	unsigned nunique = 0;

	qsort(nodes, n, sizeof(nodes[0]), by_number);
	for (unsigned i = 0; i < n; i++)
		if (nunique == 0 || nodes[nunique - 1] != nodes[i])
			nodes[nunique++] = nodes[i];
	return nunique;
}

static void
on_members(const uint32_t *nodeids, unsigned n)
{
	uint32_t nodes[RING_MEMBERS_MAX];
	bool is_excluded[PARTITION_NODES_MAX] = { false };

	memcpy(nodes, nodeids, n * sizeof(nodes[0]));
	n = sort_unique(nodes, n);
	if (n > PARTITION_NODES_MAX) {
		log_error("%u keepers are in the group, and there may be %u", n,
		    PARTITION_NODES_MAX);
		us.is_broken = true;
		return;
	}
	for (unsigned i = 0; i < n; i++)
		is_excluded[i] = was_excluded(nodes[i]);
	memset(us.members.nodes, 0, sizeof(us.members.nodes));
	memcpy(us.members.nodes, nodes, n * sizeof(nodes[0]));
	memcpy(us.is_excluded, is_excluded, sizeof(is_excluded));
	us.members.nnodes = n;
	us.is_regrouped = true;
}

static void
on_ring(struct ring ring)
{
	us.members.ring = ring;
	us.is_regrouped = us.members.nnodes > 0;
}

/* Passes a message to the listener, after a pending change of the group.
 * Corosync reports such a change in two parts, and both precede the first
 * message in the new group. */
static void
on_message(uint32_t sender, const void *bytes, size_t nbytes)
{
	report_group();
	if (!us.is_broken)
		us.listener->message(us.context, sender, bytes, nbytes);
}

/* The quorum service's last verdict. It is reported together with the latest
 * votes, when the result has changed. */
static struct verdict last_verdict;

static void
report_verdict(void)
{
	struct partition_verdict verdict;

	if (last_verdict.ring.seq == 0)
		return;
	us.listener->lease(us.context, &us.tally.times, us.tally.device_votes,
	    last_verdict.ring);
	/* The device may vote before the partition may act on the vote
	 * (keeper/api/qdevice.h). */
	tally_judge(&us.tally, &last_verdict,
	    !us.tally.is_gateway ||
		us.listener->may_act(us.context, last_verdict.ring),
	    &verdict);
	if (partition_verdict_equal(&verdict, &us.verdict))
		return;
	us.verdict = verdict;
	us.listener->verdict(
	    us.context, &verdict, tally_option_text(us.tally.not_exclusive));
}

static void
mark_broken(const char *why)
{
	corosync_log_absence(&us.absence, why, moment_now());
	us.is_broken = true;
}

static void
on_joined(uint32_t node)
{
	us.nodeid = node;
	us.is_there = true;
	memset(&us.absence, 0, sizeof(us.absence));
	log_info("corosync runs; this is node %u", us.nodeid);
}

static void
handle_event(
    const struct corosync_worker_event *event, const void *bytes, size_t nbytes)
{
	switch (event->kind) {
	case COROSYNC_WORKER_ABSENT:
		mark_broken(event->why.text);
		break;
	case COROSYNC_WORKER_JOINED:
		on_joined(event->node);
		break;
	case COROSYNC_WORKER_MEMBERS:
		on_members(event->members, event->nmembers);
		break;
	case COROSYNC_WORKER_RING:
		on_ring(event->ring);
		break;
	case COROSYNC_WORKER_MESSAGE:
		on_message(event->node, bytes, nbytes);
		break;
	case COROSYNC_WORKER_SETTLED:
		report_group();
		break;
	case COROSYNC_WORKER_NODES:
		memcpy(&us.nodes, bytes, sizeof(us.nodes));
		break;
	case COROSYNC_WORKER_VERDICT:
		last_verdict = event->verdict;
		us.tally = event->tally;
		report_verdict();
		break;
	case COROSYNC_WORKER_TALLY:
		us.tally = event->tally;
		report_verdict();
		break;
	}
}

/* Handles the pending events until none is left or the connection is broken. A
 * broken connection is closed here, because no callback is running any more. */
static void
worker_ready(void *context)
{
	static struct corosync_worker_event event;
	enum worker_result result = WORKER_NOTHING;
	const void *bytes;
	size_t nbytes;

	(void)context;
	while (!us.is_broken) {
		result = corosync_worker_receive(
		    &us.worker, &event, &bytes, &nbytes);
		if (result != WORKER_MESSAGE)
			break;
		us.received_at = moment_now();
		handle_event(&event, bytes, nbytes);
	}
	if (result == WORKER_GONE)
		mark_broken("the process that talks to corosync has ended");
	if (us.is_broken)
		close_all(us.is_leaving ? us.leave_ms : RETRY_MS);
}

/* Closes the connection if corosync has been silent for too long. Handles
 * pending events first, because corosync was not silent if this process itself
 * was paused. */
static void
check_silence(void *context)
{
	int64_t silent_ms, limit_ms;

	worker_ready(context);
	if (us.worker.fd < 0)
		return;
	silent_ms = moment_between_ms(us.received_at, moment_now());
	limit_ms = tolerance_silence_ms(connection_tolerance_s(), SILENT_MS);
	if (silent_ms >= (us.is_there ? limit_ms : JOIN_MS)) {
		mark_broken("corosync does not answer");
		close_all(RETRY_MS);
		return;
	}
	if (silent_ms >= limit_ms)
		corosync_log_absence(
		    &us.absence, "corosync does not answer", moment_now());
	loop_set(&us.check_silence, CHECK_MS, check_silence, NULL);
}

static void
open_all(void *context)
{
	struct why why = { "corosync's messages cannot be watched" };

	(void)context;
	if (!us.listener->may_join(us.context)) {
		loop_set(&us.retry, RETRY_MS, open_all, NULL);
		return;
	}
	memset(&last_verdict, 0, sizeof(last_verdict));
	if (!corosync_worker_start(&us.worker, CONNECTION_GROUP, &why) ||
	    !loop_watch(us.worker.fd, worker_ready, NULL)) {
		mark_broken(why.text);
		close_all(RETRY_MS);
		return;
	}
	us.received_at = moment_now();
	loop_set(&us.check_silence, CHECK_MS, check_silence, NULL);
}

void
connection_start(const struct connection_listener *listener, void *context)
{
	us.listener = listener;
	us.context = context;
	open_all(NULL);
}

void
connection_stop(void)
{
	loop_unset(&us.retry);
	close_all(-1);
}

void
connection_update_verdict(void)
{
	if (!us.is_there || us.is_broken)
		return;
	report_verdict();
	/* Read the votes again, because the device may have voted since they
	 * were read last. */
	corosync_worker_ask(&us.worker);
}

void
connection_expect(unsigned nvotes)
{
	if (us.is_there && !us.is_broken)
		corosync_worker_expect(&us.worker, nvotes);
}

const struct partition_group *
connection_members(void)
{
	return &us.members;
}

bool
connection_is_in_ring(uint32_t node)
{
	for (unsigned i = 0; i < us.verdict.nvoters; i++)
		if (us.verdict.voters[i].node == node)
			return us.verdict.voters[i].in_ring;
	return false;
}

unsigned
connection_tolerance_s(void)
{
	return us.tally.times.tolerance_s;
}

uint32_t
connection_nodeid(void)
{
	return us.nodeid;
}

static void
leave_now(void *context)
{
	(void)context;
	close_all(us.leave_ms);
}

uint32_t
connection_node_of(const char *name)
{
	for (unsigned i = 0; us.is_there && i < us.nodes.nnodes; i++)
		if (strcmp(us.nodes.nodes[i].name, name) == 0)
			return us.nodes.nodes[i].node;
	return 0;
}

bool
connection_cluster(char *ret_name, size_t size)
{
	if (!us.is_there || !us.nodes.has_cluster)
		return false;
	snprintf(ret_name, size, "%s", us.nodes.cluster);
	return true;
}

bool
connection_node_at(unsigned i, uint32_t *ret_node, char *ret_name, size_t size)
{
	if (!us.is_there || i >= us.nodes.nnodes)
		return false;
	*ret_node = us.nodes.nodes[i].node;
	snprintf(ret_name, size, "%s", us.nodes.nodes[i].name);
	return true;
}

const char *
connection_name_of(uint32_t node)
{
	for (unsigned i = 0; us.is_there && i < us.nodes.nnodes; i++)
		if (us.nodes.nodes[i].node == node)
			return us.nodes.nodes[i].name;
	return "";
}

/* Closes the connection from a timer, because this may be called from a
 * callback of the connection. */
void
connection_leave(const char *reason, int64_t for_ms)
{
	if (us.is_leaving)
		return;
	log_error("%s: this keeper leaves the group for %.1f s", reason,
	    (double)for_ms / 1000);
	us.is_leaving = us.is_broken = true;
	us.leave_ms = for_ms;
	loop_set(&us.retry, 0, leave_now, NULL);
}

static void
drop_sent(size_t nbytes)
{
	us.nqueue -= nbytes;
	memmove(us.queue, us.queue + nbytes, us.nqueue);
}

static void
send_queued(void *context)
{
	size_t length;

	(void)context;
	while (us.nqueue > 0) {
		memcpy(&length, us.queue, sizeof(length));
		switch (corosync_worker_send(
		    &us.worker, us.queue + sizeof(length), length)) {
		case GROUP_SENT:
			drop_sent(sizeof(length) + length);
			break;
		case GROUP_LATER:
			loop_set(&us.again, SEND_AGAIN_MS, send_queued, NULL);
			return;
		case GROUP_GONE:
			us.nqueue = 0;
			connection_leave(
			    "corosync does not take messages", RETRY_MS);
			return;
		}
	}
}

static bool
enqueue(const void *bytes, size_t nbytes)
{
	if (QUEUE_BYTES - us.nqueue < sizeof(nbytes) + nbytes)
		return false;
	memcpy(us.queue + us.nqueue, &nbytes, sizeof(nbytes));
	memcpy(us.queue + us.nqueue + sizeof(nbytes), bytes, nbytes);
	us.nqueue += sizeof(nbytes) + nbytes;
	return true;
}

bool
connection_send(const void *bytes, size_t nbytes)
{
	bool is_first = us.nqueue == 0;

	if (!us.is_there || us.is_leaving || us.members.nnodes == 0)
		return false;
	if (!enqueue(bytes, nbytes)) {
		connection_leave(
		    "too many messages wait for corosync", RETRY_MS);
		return false;
	}
	if (is_first)
		send_queued(NULL);
	return true;
}

uint32_t
connection_nodelist_hash(void)
{
	uint32_t hash = FNV1A_BEGIN, node;
	char name[NODE_NAME_MAX];
	unsigned n = 0;

	for (; connection_node_at(n, &node, name, sizeof(name)); n++) {
		hash = fnv1a_add(hash, (const char *)&node, sizeof(node));
		hash = fnv1a_add(hash, name, strlen(name) + 1);
	}
	return n == 0 ? 0 : hash;
}
