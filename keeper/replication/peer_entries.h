/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * peer_entries.h - adds the nodes that join the cluster to replconninfo and
 * pg_hba.conf of this node's databases, and removes those that leave it.
 *
 * Their addresses are those in Corosync's configuration. Other entries are left
 * alone, and so is a database in lite mode. A node is added only after it has
 * reported the rules of local_access.
 */
#ifndef KEEPER_REPLICATION_PEER_ENTRIES_H
#define KEEPER_REPLICATION_PEER_ENTRIES_H

#include <stdbool.h>

#include "keeper/firewall/access_filter.h"
#include "lib/moment.h"

struct database;
struct new_peer_message;
struct request;
struct why;

/* Identifies the results of writes of the file. A failed write is not repeated
 * before the next change. */
#define PEER_ENTRIES_TAG (ACCESS_FILTER_TAG + 1)

/* Reads the addresses that the last keeper knew, so that a node is also removed
 * if it left the cluster while no keeper ran here. */
void peer_entries_start(const char *directory, access_filter_write *write);

/* Must be called often. */
void peer_entries_tick(struct moment now);

/* True while this node and the primary are about to add each other to
 * replconninfo. A rebuild would fail until then. */
bool peer_entries_awaits(
    const struct database *database, uint32_t primary, struct moment now);

/*
 * After a node was replaced, the keepers change its address in each database's
 * configuration.
 */

/* Sends the old address, request->node, and the new one, request->address, to
 * all keepers. Returns false with the reason if it fails. */
bool peer_readdress_request(
    struct database *database, const struct request *request, struct why *why);

void peer_readdress_on_message(struct database *database,
    const struct new_peer_message *message, struct moment now);

#endif
