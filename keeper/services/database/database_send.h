/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * database_send.h - sends messages about a database to all keepers, including
 * this one.
 */
#ifndef KEEPER_SERVICES_DATABASE_DATABASE_SEND_H
#define KEEPER_SERVICES_DATABASE_DATABASE_SEND_H

#include <stdbool.h>

#include "keeper/services/group/message_code.h"

struct database;

/*
 * Each of these sends a message to all keepers. Those with a result return
 * false if the message could not be sent.
 */
bool database_send_call(struct database *database, enum message_code_kind kind,
    const struct message_call *call);
void database_send_promotion(
    struct database *database, const struct promotion_entry *entry);
bool database_send_switchover(
    struct database *database, const struct switchover_message *switchover);
bool database_send_task(
    struct database *database, const struct task_message *task);
bool database_send_peer(
    struct database *database, const struct new_peer_message *peer);

/*
 * Sends a message of the view protocol. If it cannot be encoded, this keeper
 * leaves the group, because all members would wait for the message.
 */
void database_send_view_message(
    struct database *database, const struct message *message);

#endif
