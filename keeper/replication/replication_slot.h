/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * replication_slot.h - which node a replication slot belongs to, and whether a
 * failover would lose one. Pure.
 */
#ifndef KEEPER_REPLICATION_REPLICATION_SLOT_H
#define KEEPER_REPLICATION_REPLICATION_SLOT_H

#include "gauss/decide_overwrite.h"
#include "keeper/peers.h"
#include "lib/moment.h"

struct partition_verdict;
struct peers;
struct why;

/*
 * The keeper remembers the application_names of nodes that were removed from
 * the cluster, replaced or renamed. A standby's replication slot has its
 * application_name.
 */

#define SLOT_OWNERS_MAX (2 * PARTITION_NODES_MAX)

struct slot_names {
	unsigned n; /* the oldest first */
	struct slot_owner {
		char name[REPORT_NAME_MAX];
		uint32_t node; /* that has it now; 0: none */
	} list[SLOT_OWNERS_MAX];
};

/* Compares the names with the peers' reports and with the configured nodes. */
void slot_names_update(struct slot_names *names, const struct peers *peers,
    const struct partition_verdict *cluster);

/* Returns true if the node with this name has left. */
bool slot_names_has_left(const struct slot_names *names, const char *name);

/*
 * Returns CONTENT_CONTAINED for a standby's physical slot, which only retains
 * WAL. Such a slot is named after a present or former node, or as openGauss's
 * installer names them. Other slots may hold the configuration of an archive,
 * or belong to a backup tool.
 */
enum content slot_names_content(
    const struct slot_names *names, const struct slot *slot);

/* Returns the name of an unused slot whose node has left, or NULL. */
const char *slot_names_find_orphan(
    const struct slot_names *names, const struct slots *slots);

/*
 * Finds out whether a failover would lose a logical replication slot. Standbys
 * get such a slot, and its progress, only while the primary has
 * enable_slot_log=on.
 * Sets a warning and its remedy, or both to "".
 */
void slot_loss_find(const struct peers *peers, struct moment now,
    struct why *ret_warning, struct why *ret_remedy);

#endif
