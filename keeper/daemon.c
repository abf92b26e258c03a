/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/daemon.h"

#include <limits.h>
#include <stdio.h>
#include <time.h>

#include "cpg/corosync_service.h"
#include "cpg/silent_keeper.h"
#include "keeper/api/registry.h"
#include "keeper/connection.h"
#include "keeper/database.h"
#include "keeper/databases.h"
#include "keeper/firewall/access_filter.h"
#include "keeper/firewall/firewalld_nodes.h"
#include "keeper/history/fencing_history.h"
#include "keeper/lease/address_conflict.h"
#include "keeper/lease/addresses.h"
#include "keeper/lease/fence.h"
#include "keeper/lease/maintenance.h"
#include "keeper/lease/node_lease.h"
#include "keeper/lease/node_watchdog.h"
#include "keeper/links.h"
#include "keeper/pacemaker/pacemaker_messages.h"
#include "keeper/pacemaker/removed_nodes.h"
#include "keeper/qdevice_state.h"
#include "keeper/record/store_worker.h"
#include "keeper/remote_runner.h"
#include "keeper/replication/peer_entries.h"
#include "keeper/status/stalls.h"
#include "keeper/status/virtual_ips.h"
#include "lib/log.h"
#include "lib/loop.h"
#include "lib/notify.h"
#include "lib/own_files.h"

#define TICK_MS      250 /* while no operation is in progress */
#define TICK_BUSY_MS 20
#define LOCK_MS      10000 /* time for the previous keeper's last write */
#define LEAVE_MS     500

static struct store_worker store_worker = { .fd = -1 };
static struct loop_timer tick;
static int64_t tick_ms; /* the present interval of tick */
static struct silent_keeper silent_keeper;
static struct qdevice_state qdevice_state;
static bool has_failed;
static char directory[PATH_MAX];

static bool
write_file(uint32_t tag, const char *file, const void *bytes, size_t nbytes)
{
	return store_worker_write(&store_worker, tag, file, bytes, nbytes);
}

static void
leave_group(const char *reason)
{
	connection_leave(reason, LEAVE_MS);
}

static const struct fencing_history_callbacks fencing_history_callbacks = {
	.send = connection_send,
	.write = write_file,
};

static struct reach
reach_of_node(struct moment now)
{
	return qdevice_state_reach(&qdevice_state, now);
}

static const struct database_callbacks callbacks = {
	.send = connection_send,
	.write = write_file,
	.leave = leave_group,
	.publish = pacemaker_messages_send,
	.is_leased = node_lease_is_held,
	.lease = node_lease_lease,
	.watchdog_state = node_watchdog_state,
	.is_armed = node_watchdog_make_ready,
	.may_serve = node_watchdog_may_serve,
	.reach = reach_of_node,
};

/* Events of the connection to corosync. */

static void
on_group(void *context, const struct partition_group *group)
{
	struct moment now = moment_now();

	(void)context;
	stalls_on_group(group->nnodes, now);
	silent_keeper_regroup(&silent_keeper, group, now);
	qdevice_state_on_group(&qdevice_state, connection_members(), now);
	fence_on_group(connection_nodeid(), group);
	fencing_history_on_group(connection_nodeid(), group);
	fencing_poll_on_group(connection_nodeid(), group, now);
	node_lease_on_group(connection_nodeid(), group, now);
	databases_on_group(connection_nodeid(), group, now);
}

static void
on_verdict(void *context, const struct partition_verdict *verdict,
    const char *not_exclusive)
{
	(void)context;
	if (not_exclusive != NULL)
		log_error("corosync.conf has %s, which lets a minority act: "
			  "the keepers ask for a majority all the same",
		    not_exclusive);
	node_lease_on_verdict(verdict);
	fence_on_verdict(verdict);
	databases_on_verdict(verdict, not_exclusive, moment_now());
}

/* Only the first member sets the expected votes, because corosync passes them
 * on to all nodes. */
static void
expect_votes(void)
{
	const struct partition_group *group = connection_members();
	unsigned nvotes = databases_expected();

	if (nvotes == 0 || group->nodes[0] != connection_nodeid())
		return;
	log_info("corosync is told to expect %u votes: of so many nodes a "
		 "majority is counted",
	    nvotes);
	connection_expect(nvotes);
}

static void
send_liveness(enum silent_keeper_notice kind, uint32_t node)
{
	unsigned char buf[128];
	size_t n = silent_keeper_put(buf, sizeof(buf), kind, node);

	if (n > 0)
		(void)connection_send(buf, n);
}

/* Excludes a keeper that does not answer. All members do so at the same
 * message. If this keeper is the one, it announces that it responds again. */
static void
exclude_silent_keeper(uint32_t node)
{
	log_warning("the keeper of node %u does not answer: the others go on "
		    "without it",
	    node);
	connection_exclude(node, true);
	if (node == connection_nodeid())
		send_liveness(SILENT_KEEPER_HERE, node);
}

static void
on_packet(uint32_t sender, const struct wire_packet *packet, struct moment now)
{
	struct view_summary view;
	uint32_t node = 0;

	databases_view(&view);
	qdevice_state_on_message(&qdevice_state, sender, &view, now);
	/* A keeper that sends a message is no longer excluded. */
	connection_exclude(sender, false);
	silent_keeper_on_message(&silent_keeper, sender, now);
	if (node_lease_on_packet(sender, packet, now) ||
	    fence_on_packet(sender, packet, now) ||
	    address_conflict_on_packet(sender, packet, now) ||
	    remote_part_on_packet(sender, packet) ||
	    remote_runner_on_packet(sender, packet) ||
	    fencing_history_on_packet(packet))
		return;
	switch (silent_keeper_get(packet, &node)) {
	case SILENT_KEEPER_NONE:
		if (!databases_on_packet(sender, packet, now))
			corosync_log_bad_packet(sender, WIRE_GARBAGE, 0, now);
		break;
	case SILENT_KEEPER_MUTE:
		exclude_silent_keeper(node);
		break;
	case SILENT_KEEPER_HERE:
		break;
	case SILENT_KEEPER_NONSENSE:
		corosync_log_bad_packet(sender, WIRE_GARBAGE, 0, now);
		break;
	}
}

static void handle_tick(void *context);

/* Sets the timer, unless before_ms is short enough. An event may have started
 * an operation for which the next regular tick would be too late. */
static void
plan_tick(int64_t before_ms)
{
	int64_t ms =
	    databases_are_busy() || fence_is_target() ? TICK_BUSY_MS : TICK_MS;

	if (ms >= before_ms)
		return;
	tick_ms = ms;
	loop_set(&tick, ms, handle_tick, NULL);
}

static void
on_message(void *context, uint32_t sender, const void *bytes, size_t nbytes)
{
	struct moment now = moment_now();
	struct wire_packet packet;
	enum wire_fault fault = wire_open(bytes, nbytes, &packet);

	(void)context;
	stalls_on_message(now);
	corosync_log_bad_packet(sender, fault, packet.version, now);
	switch (fault) {
	case WIRE_GOOD:
		on_packet(sender, &packet, now);
		break;
	case WIRE_OTHER_VERSION:
		if (sender != connection_nodeid())
			connection_exclude(sender, true);
		break;
	case WIRE_GARBAGE:
		break;
	}
	plan_tick(tick_ms);
}

static void
check_silent_keepers(struct moment now)
{
	uint32_t mute =
	    silent_keeper_find_mute(&silent_keeper, connection_nodeid(),
		tolerance_silence_ms(
		    connection_tolerance_s(), SILENT_KEEPER_MUTE_MS),
		now);

	/* Keepers without a database have nothing to send, so their silence is
	 * normal. */
	if (mute == 0 || databases_at(0) == NULL)
		return;
	silent_keeper_on_message(&silent_keeper, mute, now);
	send_liveness(SILENT_KEEPER_MUTE, mute);
}

static bool
may_join(void *context)
{
	(void)context;
	return store_worker.fd >= 0 && !links_are_left_out();
}

static void
on_left_out(void)
{
	if (links_are_left_out())
		leave_group("the cluster goes on without this node");
	else if (databases_remove_records(directory))
		loop_end();
	if (links_are_outserved())
		node_lease_end("the cluster serves without this node");
}

static bool
may_act(void *context, struct ring ring)
{
	(void)context;
	return qdevice_state_may_act(&qdevice_state, ring);
}

static void
on_lease(void *context, const struct lease_times *times, unsigned cast_votes,
    struct ring ring)
{
	(void)context;
	node_lease_set_times(times);
	qdevice_state_on_lease(&qdevice_state, node_lease_lease());
	node_lease_on_device(cast_votes, ring);
}

static const struct connection_listener listener = {
	.group = on_group,
	.verdict = on_verdict,
	.message = on_message,
	.may_join = may_join,
	.may_act = may_act,
	.lease = on_lease,
};

void
daemon_on_vote(const struct request *request, struct qdevice *ret_status)
{
	struct moment now = moment_now();
	struct view_summary view;

	if (qdevice_state_on_vote(&qdevice_state, &request->vote, now))
		connection_update_verdict();
	node_lease_on_evidence(&request->evidence, now);
	qdevice_state_on_lease(&qdevice_state, node_lease_lease());
	qdevice_state_note_foreign(request->foreign_host, now);
	databases_view(&view);
	qdevice_state_fill_status(
	    &qdevice_state, connection_nodeid(), &view, now, ret_status);
	qdevice_state_apply_limits(&qdevice_state, node_lease_lease(),
	    &request->evidence, now, ret_status);
	fencing_history_mark_fenced(ret_status);
	qdevice_state_add_confirmed(&qdevice_state, ret_status);
}

void
daemon_confirm_off(const struct request *request, struct answer *ret_answer)
{
	if (!qdevice_state_confirm_off(request,
		connection_node_of(request->node), &qdevice_state, moment_now(),
		ret_answer))
		return;
	log_warning("an administrator says that %s is off, and was off before "
		    "it could go on alone (%s)",
	    request->node, request->cause);
	fencing_history_add(request->node,
	    connection_name_of(connection_nodeid()), "administrator",
	    request->cause);
}

/* Answers of the store worker. */

static void
store_worker_ready(void *context)
{
	struct store_worker_answer answer;
	enum worker_result received;

	(void)context;
	while ((received = store_worker_receive(&store_worker, &answer)) ==
	       WORKER_MESSAGE) {
		store_worker_log(&answer);
		if (answer.tag == FENCING_HISTORY_TAG)
			fencing_history_on_written(answer.ok);
		else if (answer.tag == ACCESS_FILTER_TAG)
			access_filter_on_written(answer.ok);
		else if (answer.tag != PEER_ENTRIES_TAG &&
			 answer.tag != STALLS_TAG)
			databases_on_written(
			    answer.tag, answer.ok, moment_now());
	}
	if (received == WORKER_NOTHING)
		return;
	/* A pending write may or may not be on the disk. Exit, so that the next
	 * keeper reads the files again. */
	log_error("the process that writes the records has ended; so does the "
		  "keeper");
	has_failed = true;
	loop_unwatch(store_worker.fd);
	loop_end();
}

static void
handle_tick(void *context)
{
	struct moment now = moment_now();

	(void)context;
	stalls_on_tick(tick_ms, databases_at(0) != NULL, now, time(NULL));
	databases_unregister_revoked(now);
	databases_tick(now);
	node_lease_tick(now);
	fence_tick(now);
	maintenance_tick(now);
	check_silent_keepers(now);
	expect_votes();
	pacemaker_watch_tick(now);
	removed_nodes_tick(now);
	fencing_poll_tick(qdevice_state_is_holding(&qdevice_state, now),
	    databases_are_promoting(), now);
	links_tick();
	access_filter_tick(now);
	firewalld_nodes_tick(now);
	peer_entries_tick(now);
	virtual_ips_tick(now);
	pacemaker_messages_send();
	notify_tolerate((int64_t)connection_tolerance_s() * 1000);
	notify_alive(now);
	plan_tick(INT64_MAX);
}

static const struct links_callbacks links_callbacks = {
	.changed = on_left_out,
	.received = node_lease_on_direct,
};

static const struct node_lease_callbacks node_lease_callbacks = {
	.send = connection_send,
	.send_direct = links_send_lease,
	.has_reached = links_have_reached,
	.is_fenced = fence_is_target,
};

/* Observes the databases that agents had registered with the previous keeper,
 * because their next monitor may come after this node's lease has ended. */
static void
resume_databases(struct moment now)
{
	struct database *database;
	struct why why;

	for (unsigned i = 0; (database = databases_at(i)) != NULL; i++) {
		if (!registry_load(database->name, &database->registration))
			continue;
		log_info("%s: the database in %s was registered with the "
			 "former keeper",
		    database->name, database->registration.datadir);
		database->is_registered = true;
		if (!observer_start(
			database, &database->registration, now, &why))
			log_warning("%s: %s", database->name, why.text);
	}
}

bool
daemon_start(const char *into, struct why *why)
{
	snprintf(directory, sizeof(directory), "%s", into);
	if (!store_worker_start(&store_worker, directory,
		moment_after(moment_now(), LOCK_MS), why))
		return false;
	if (!loop_watch(store_worker.fd, store_worker_ready, NULL))
		return why_fail(why,
		    "the process that writes the records cannot be watched");
	access_filter_start(directory, write_file, moment_now());
	stalls_start(directory, write_file);
	peer_entries_start(directory, write_file);
	if (!pacemaker_messages_start(&qdevice_state, why))
		return false;
	databases_init(&callbacks, directory);
	fencing_history_init(&fencing_history_callbacks, directory);
	qdevice_state_init(&qdevice_state, moment_now());
	registry_init(OWN_DIRECTORY_RUN);
	addresses_init(OWN_DIRECTORY_RUN);
	resume_databases(moment_now());
	node_watchdog_init(OWN_DIRECTORY_RUN, node_lease_lease(), moment_now());
	fence_init(connection_send);
	address_conflict_init(connection_send);
	pacemaker_watch_init(pacemaker_messages_repeat);
	maintenance_init(links_serves_beside, moment_now());
	links_start(directory, &links_callbacks);
	node_lease_init(OWN_DIRECTORY_RUN, &node_lease_callbacks, moment_now());
	connection_start(&listener, NULL);
	handle_tick(NULL);
	return true;
}

bool
daemon_stop(void)
{
	loop_unset(&tick);
	pacemaker_watch_done();
	maintenance_done();
	node_watchdog_done(moment_now());
	node_lease_done();
	links_stop();
	remote_part_stop();
	remote_runner_stop();
	connection_stop();
	databases_done();
	pacemaker_messages_stop();
	loop_unwatch(store_worker.fd);
	store_worker_stop(&store_worker);
	return !has_failed;
}
