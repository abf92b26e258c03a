/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * database_send.h - sends messages about a database to all keepers, including
 * this one.
 */
#ifndef KEEPER_SERVICES_DATABASE_DATABASE_SEND_H
#define KEEPER_SERVICES_DATABASE_DATABASE_SEND_H

#include "keeper/core/record/view.h"
#include "keeper/services/group/connection.h"
#include "keeper/services/group/report.h"
#include "keeper/services/store/history.h"
#include <stdbool.h>

#include "protocol/messages.h"

struct database;

/* A switchover that a person requested. */
struct switchover_message {
	uint32_t node; /* the requested primary; 0: the request is withdrawn */
	bool is_forced;
	uint32_t for_ms;
	char cause[HISTORY_CAUSE_MAX]; /* who requested it, for the history */
};

/* A request to restart or rebuild a standby. */
struct task_message {
	uint32_t node;
	uint32_t task;   /* enum request_task */
	uint32_t source; /* the node from which it is rebuilt; 0: the primary */
	uint32_t for_ms;
};

/* The IP addresses of a replaced machine (from) and of its replacement (to). */
struct new_peer_message {
	char from[REPORT_NAME_MAX], to[REPORT_NAME_MAX];
};

/*
 * Identifies one attempt of a candidate to be promoted. It is sent in
 * PACKET_REFUSE when the attempt begins, and in PACKET_OVER when the candidate
 * gives up.
 */
struct message_call {
	uint64_t serial;
	uint64_t view, term;
};

/* Returns false if the message could not be sent. */
#define DATABASE_SEND(database, id, value)                                     \
	connection_send_message((database)->keeper, (database)->name,          \
	    MESSAGE_FORMAT(id, value), value)

/*
 * Sends a message of the view protocol. If it cannot be encoded, this keeper
 * leaves the group, because all members would wait for the message.
 */
void database_send_view_message(
    struct database *database, const struct message *message);

#endif
