/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/dispatch/messages.h"

#include "cpg/corosync_service.h"
#include "keeper/core/record/databases_view.h"
#include "keeper/core/view_run.h"
#include "keeper/dispatch/all_databases.h"
#include "keeper/dispatch/connection_events.h"
#include "keeper/dispatch/database_events.h"
#include "keeper/keeper.h"
#include "keeper/services/database/database_list.h"
#include "lib/log.h"
#include "protocol/part_code.h"

/* Detection of keepers that send no messages. */

static void
send_liveness(
    struct keeper *keeper, enum silent_keeper_notice kind, uint32_t node)
{
	unsigned char buf[128];
	size_t n = silent_keeper_put(buf, sizeof(buf), kind, node);

	if (n > 0)
		(void)connection_send(keeper, buf, n);
}

void
messages_on_group(struct keeper *keeper, uint32_t self,
    const struct partition_group *group, struct moment now)
{
	(void)self;
	silent_keeper_regroup(&keeper->silent_keeper, group, now);
}

void
messages_check_silence(struct keeper *keeper, struct moment now)
{
	uint32_t mute = silent_keeper_find_mute(&keeper->silent_keeper,
	    connection_nodeid(keeper),
	    tolerance_silence_ms(
		connection_tolerance_s(keeper), SILENT_KEEPER_MUTE_MS),
	    now);

	/* Keepers without a database have nothing to send, so their silence is
	 * normal. */
	if (mute == 0 || databases_at(keeper, 0) == NULL)
		return;
	silent_keeper_on_message(&keeper->silent_keeper, mute, now);
	send_liveness(keeper, SILENT_KEEPER_MUTE, mute);
}

/*
 * Excludes a keeper that does not answer. All members do so when they receive
 * the same message. If the excluded keeper is this one, it announces that it is
 * responding again.
 */
static void
exclude_silent_keeper(struct keeper *keeper, uint32_t node)
{
	log_warning("the keeper of node %u does not answer: the others go on "
		    "without it",
	    node);
	connection_exclude(keeper, node, true);
	if (node == connection_nodeid(keeper))
		send_liveness(keeper, SILENT_KEEPER_HERE, node);
}

static bool
on_liveness(struct keeper *keeper, uint32_t sender,
    const struct wire_packet *packet, struct moment now)
{
	uint32_t node = 0;
	enum silent_keeper_notice notice = silent_keeper_get(packet, &node);

	if (notice == SILENT_KEEPER_MUTE)
		exclude_silent_keeper(keeper, node);
	else if (notice == SILENT_KEEPER_NONSENSE)
		corosync_log_bad_packet(sender, WIRE_GARBAGE, 0, now);
	return true;
}

/*
 * Handles a packet of the kind SILENT_KEEPER_KIND_HERE, by which a keeper shows
 * that it responds. The messages of identity.h and remote commands use that
 * kind too, because keepers of older GaussHA versions then skip them silently.
 */
static bool
on_here(struct keeper *keeper, uint32_t sender,
    const struct wire_packet *packet, struct moment now)
{
	return identity_on_packet(keeper, sender, packet) ||
	       remote_runner_on_packet(keeper, sender, packet, now) ||
	       on_liveness(keeper, sender, packet, now);
}

/* Messages about a database. */

static bool
on_view(struct database *database, uint32_t sender,
    const struct wire_packet *packet, struct moment now)
{
	static struct message message;

	if (!message_code_get_message(packet, sender, &message))
		return false;
	view_run_on_message(database, &message, now);
	return true;
}

static bool
on_report(struct database *database, uint32_t sender,
    const struct wire_packet *packet, struct moment now)
{
	struct report report;

	if (!message_code_get_report(packet, sender, &report))
		return false;
	database_events_on_report(database, &report, now);
	return true;
}

static bool
on_call(struct database *database, uint32_t sender,
    const struct wire_packet *packet, struct moment now)
{
	struct message_call call;

	if (!message_code_get_call(packet, &call))
		return false;
	database_events_on_call(database, sender, packet->kind, &call, now);
	return true;
}

static bool
on_promotion(struct database *database, uint32_t sender,
    const struct wire_packet *packet, struct moment now)
{
	struct promotion_entry entry;

	(void)sender;
	if (!message_code_get_promotion(packet, &entry))
		return false;
	database_events_on_promotion(database, &entry, now);
	return true;
}

static bool
on_switchover(struct database *database, uint32_t sender,
    const struct wire_packet *packet, struct moment now)
{
	struct switchover_message switchover;

	(void)sender;
	if (!message_code_get_switchover(packet, &switchover))
		return false;
	database_events_on_switchover(database, &switchover, now);
	return true;
}

static bool
on_task(struct database *database, uint32_t sender,
    const struct wire_packet *packet, struct moment now)
{
	struct task_message task;

	(void)sender;
	if (!message_code_get_task(packet, &task))
		return false;
	standby_task_on_message(database, &task, now);
	return true;
}

static bool
on_new_peer(struct database *database, uint32_t sender,
    const struct wire_packet *packet, struct moment now)
{
	struct new_peer_message peer;

	(void)sender;
	if (!message_code_get_peer(packet, &peer))
		return false;
	peer_readdress_on_message(database, &peer, now);
	return true;
}

static bool
on_settings(struct database *database, uint32_t sender,
    const struct wire_packet *packet, struct moment now)
{
	static struct primary_settings settings;

	if (!settings_code_get(packet, &settings))
		return false;
	settings_exchange_on_message(database, sender, &settings, now);
	return true;
}

static bool
on_close_order(struct database *database, uint32_t sender,
    const struct wire_packet *packet, struct moment now)
{
	struct close_order order;

	(void)sender;
	if (!close_order_get(packet, &order))
		return false;
	database_events_on_order(database, &order, now);
	return true;
}

#define WITH_ELECTORS(kind) (MESSAGE_CODE_ELECTORS + (kind))

/*
 * All messages between keepers, by the kind of their packet. A message is about
 * the nodes or about one database. Its handler returns false if it is invalid.
 */
static const struct message_handler {
	bool (*of_node)(struct keeper *keeper, uint32_t sender,
	    const struct wire_packet *packet, struct moment now);
	bool (*of_database)(struct database *database, uint32_t sender,
	    const struct wire_packet *packet, struct moment now);
} handlers[] = {
	[MESSAGE_GREETING... MESSAGE_STORED] = { .of_database = on_view },
	[MESSAGE_CODE_REPORT] = { .of_database = on_report },
	[MESSAGE_CODE_REFUSE] = { .of_database = on_call },
	[MESSAGE_CODE_OVER] = { .of_database = on_call },
	[MESSAGE_CODE_HISTORY] = { .of_database = on_promotion },
	[MESSAGE_CODE_SWITCHOVER] = { .of_database = on_switchover },
	[MESSAGE_CODE_TASK] = { .of_database = on_task },
	[MESSAGE_CODE_PEER] = { .of_database = on_new_peer },
	[MESSAGE_CODE_SETTINGS] = { .of_database = on_settings },
	[MESSAGE_CODE_CLOSE] = { .of_database = on_close_order },
	[SILENT_KEEPER_KIND_MUTE] = { .of_node = on_liveness },
	[SILENT_KEEPER_KIND_HERE] = { .of_node = on_here },
	[LEASE_CODE_KIND] = { .of_node = node_lease_on_packet },
	[FENCE_CODE_KIND] = { .of_node = fence_on_packet },
	[FENCINGS_KIND] = { .of_node = fencing_history_on_packet },
	[ADDRESS_CONFLICT_CODE_KIND] = { .of_node =
					     address_conflict_on_packet },
	[PART_CODE_COLLECT] = { .of_node = remote_part_on_packet },
	[WITH_ELECTORS(MESSAGE_GREETING)... WITH_ELECTORS(
	    MESSAGE_STORED)] = { .of_database = on_view },
};

/* Returns false if the packet is invalid. A packet about a new database is
 * dropped if this keeper already has DATABASES_MAX databases. */
static bool
dispatch_packet(struct keeper *keeper, uint32_t sender,
    const struct wire_packet *packet, struct moment now)
{
	struct message_handler handler = { NULL, NULL };
	struct database *database;

	if (packet->kind < sizeof(handlers) / sizeof(handlers[0]))
		handler = handlers[packet->kind];
	if ((handler.of_node == NULL || packet->kind == FENCINGS_KIND) &&
	    identity_ignores(keeper, sender))
		return true;
	if (handler.of_node != NULL &&
	    handler.of_node(keeper, sender, packet, now))
		return true;
	database = databases_add(keeper, packet->database, now);
	return database == NULL ||
	       (handler.of_database != NULL &&
		   handler.of_database(database, sender, packet, now));
}

static void
note_sender(struct keeper *keeper, uint32_t sender, struct moment now)
{
	struct view_summary view;

	databases_view(keeper, &view);
	qdevice_state_on_message(&keeper->qdevice_state, sender, &view, now);
	/* A keeper that sends a message is no longer excluded. */
	connection_exclude(keeper, sender, false);
	silent_keeper_on_message(&keeper->silent_keeper, sender, now);
}

void
messages_receive(struct keeper *keeper, uint32_t sender, const void *bytes,
    size_t nbytes, struct moment now)
{
	struct wire_packet packet;
	enum wire_fault fault = wire_open(bytes, nbytes, &packet);

	corosync_log_bad_packet(sender, fault, packet.version, now);
	switch (fault) {
	case WIRE_GOOD:
		note_sender(keeper, sender, now);
		if (!dispatch_packet(keeper, sender, &packet, now))
			corosync_log_bad_packet(sender, WIRE_GARBAGE, 0, now);
		break;
	case WIRE_OTHER_VERSION:
		if (sender != connection_nodeid(keeper))
			connection_exclude(keeper, sender, true);
		break;
	case WIRE_GARBAGE:
		break;
	}
}
