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

#define FORMER_NAMES_MAX (2 * PARTITION_NODES_MAX)

struct former_names {
	unsigned n; /* the oldest first */
	struct former_name {
		char name[REPORT_NAME_MAX];
		uint32_t node; /* that has it now; 0: none */
	} list[FORMER_NAMES_MAX];
};

/* Compares the names with the peers' reports and with the configured nodes. */
void former_names_note(struct former_names *names, const struct peers *peers,
    const struct partition_verdict *cluster);

/* Returns true if the node with this name has left. */
bool former_names_have(const struct former_names *names, const char *name);

/*
 * Returns CONTENT_CONTAINED for a standby's physical slot, which only retains
 * WAL. Such a slot is named after a present or former node, or as openGauss's
 * installer names them. Other slots may hold the configuration of an archive,
 * or belong to a backup tool.
 */
enum content former_names_slot_content(
    const struct former_names *names, const struct slot *slot);

/* Returns the name of an unused slot whose node has left, or NULL. */
const char *former_names_find_slot(
    const struct former_names *names, const struct slots *slots);

/*
 * Finds out whether a failover would lose a logical replication slot. Standbys
 * get such a slot, and its progress, only while the primary has
 * enable_slot_log=on.
 * Sets a warning and its remedy, or both to "".
 */
void slot_loss_find(const struct peers *peers, struct moment now,
    struct why *ret_warning, struct why *ret_remedy);

#endif
