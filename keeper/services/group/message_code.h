/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * message_code.h - the messages between keepers as packets (wire.h).
 *
 * A packet does not contain its sender: Corosync provides the sender's node id,
 * so that id cannot be forged.
 */
#ifndef KEEPER_SERVICES_GROUP_MESSAGE_CODE_H
#define KEEPER_SERVICES_GROUP_MESSAGE_CODE_H

#include <stddef.h>

#include "keeper/core/record/view.h"
#include "keeper/services/group/report.h"
#include "keeper/services/store/history.h"

/* A switchover that a person requested. */
struct switchover_message {
	uint32_t node; /* the requested primary; 0: the request is withdrawn */
	bool is_forced;
	uint32_t for_ms;
	/*
	 * Who requested the switchover, for the history; "" from GaussHA
	 * versions before 0.3.0.
	 */
	char cause[HISTORY_CAUSE_MAX];
};

/* A request to restart or rebuild a standby; since 0.3.0. */
struct task_message {
	uint32_t node;
	uint32_t task;   /* enum request_task */
	uint32_t source; /* the node from which it is rebuilt; 0: the primary */
	uint32_t for_ms;
};

/*
 * The IP addresses of a replaced machine (from) and of its replacement (to);
 * since 0.3.0.
 */
struct new_peer_message {
	char from[REPORT_NAME_MAX], to[REPORT_NAME_MAX];
};

struct wire_packet;

/*
 * Kinds of packets about a database. Kinds below MESSAGE_CODE_REPORT are those
 * of enum message_kind; MESSAGE_CODE_ELECTORS is added to them if the message
 * lists electors. Packets about no single database begin at 32.
 */
enum message_code_kind {
	MESSAGE_CODE_REPORT = 16,
	/*
	 * A node that is to be promoted asks all standbys to disconnect from
	 * the old primary, and to report their WAL positions.
	 */
	MESSAGE_CODE_REFUSE,
	/*
	 * The candidate has given up its promotion: the standbys may stream
	 * again.
	 */
	MESSAGE_CODE_OVER,
	MESSAGE_CODE_HISTORY,    /* one finished promotion */
	MESSAGE_CODE_SWITCHOVER, /* a person requests a switchover */
	MESSAGE_CODE_TASK,       /* a person requests a restart or rebuild */
	MESSAGE_CODE_PEER,       /* a machine is replaced */
	/* The settings of the primary, or a request for them by a node without
	 * data: settings_exchange.h; since 0.5.0. */
	MESSAGE_CODE_SETTINGS,
	/* An order to set packet filter rules: close_order.h; since 0.5.0. */
	MESSAGE_CODE_CLOSE,
	MESSAGE_CODE_ELECTORS = 48,
};

/*
 * Identifies one attempt of a candidate to be promoted. It is sent in
 * MESSAGE_CODE_REFUSE when the attempt begins, and in MESSAGE_CODE_OVER when
 * the candidate gives up.
 */
struct message_call {
	uint64_t serial;
	uint64_t view, term;
};

/* The size of the largest packet. */
#define MESSAGE_CODE_MAX 16384

/*
 * Each writes a packet into buf and returns its size, or 0 if it does not fit.
 */
size_t message_code_put_message(unsigned char *buf, size_t size,
    const char *database, const struct message *message);
size_t message_code_put_report(unsigned char *buf, size_t size,
    const char *database, const struct report *report);
size_t message_code_put_call(unsigned char *buf, size_t size,
    const char *database, enum message_code_kind kind,
    const struct message_call *call);
size_t message_code_put_promotion(unsigned char *buf, size_t size,
    const char *database, const struct promotion_entry *entry);
size_t message_code_put_switchover(unsigned char *buf, size_t size,
    const char *database, const struct switchover_message *switchover);

size_t message_code_put_task(unsigned char *buf, size_t size,
    const char *database, const struct task_message *task);

size_t message_code_put_peer(unsigned char *buf, size_t size,
    const char *database, const struct new_peer_message *peer);

/* Each parses one kind of packet; false if it is invalid or of another kind. */
bool message_code_get_message(const struct wire_packet *packet, uint32_t sender,
    struct message *ret_message);
bool message_code_get_report(const struct wire_packet *packet, uint32_t sender,
    struct report *ret_report);
bool message_code_get_call(
    const struct wire_packet *packet, struct message_call *ret_call);
bool message_code_get_promotion(
    const struct wire_packet *packet, struct promotion_entry *ret_entry);
bool message_code_get_switchover(const struct wire_packet *packet,
    struct switchover_message *ret_switchover);
bool message_code_get_task(
    const struct wire_packet *packet, struct task_message *ret_task);
bool message_code_get_peer(
    const struct wire_packet *packet, struct new_peer_message *ret_peer);

#endif
