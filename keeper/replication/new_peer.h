/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * new_peer.h - after a node was replaced, changes its address in each
 * database's configuration.
 */
#ifndef KEEPER_REPLICATION_NEW_PEER_H
#define KEEPER_REPLICATION_NEW_PEER_H

#include <stdbool.h>

#include "lib/moment.h"

struct database;
struct new_peer_message;
struct request;
struct why;

/* Sends the old address, request->node, and the new one, request->address, to
 * all keepers. Returns false with the reason if it fails. */
bool new_peer_request(
    struct database *database, const struct request *request, struct why *why);

void new_peer_on_message(struct database *database,
    const struct new_peer_message *message, struct moment now);

#endif
