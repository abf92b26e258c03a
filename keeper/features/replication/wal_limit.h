/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wal_limit.h - keeps a primary from filling its disk with WAL for a standby
 * that does not stream: gauss/wal/wal_files.h. Beyond the limit that standby
 * is given up and rebuilt when it is back.
 */
#ifndef KEEPER_FEATURES_REPLICATION_WAL_LIMIT_H
#define KEEPER_FEATURES_REPLICATION_WAL_LIMIT_H

#include <stdbool.h>
#include <stdint.h>

#include "gauss/decide_overwrite.h"
#include "gauss/sessions/slots.h"
#include "gauss/wal/wal_files.h"
#include "keeper/services/group/peers.h"
#include "lib/moment.h"
#include "lib/why.h"

struct database;
struct partition_verdict;

/*
 * The node that a replication slot belongs to, and whether a failover would
 * lose a slot. Pure.
 *
 * The keeper remembers the application_names of nodes that were removed from
 * the cluster, replaced or renamed. A standby's replication slot has its
 * application_name.
 */

#define SLOT_OWNERS_MAX (2 * PARTITION_NODES_MAX)

struct slot_names {
	unsigned n; /* the oldest first */
	struct slot_owner {
		char name[REPORT_NAME_MAX];
		uint32_t node; /* the node that has this name now; 0: none */
	} list[SLOT_OWNERS_MAX];
};

/* Compares the names with the peers' reports and with the configured nodes. */
void wal_slot_names_update(struct slot_names *names, const struct peers *peers,
    const struct partition_verdict *cluster);

/* Returns true if the node with this name has left. */
bool wal_slot_names_has_left(const struct slot_names *names, const char *name);

/*
 * Returns CONTENT_CONTAINED for a standby's physical slot, which only retains
 * WAL. Such a slot is named after a present or former node, or as openGauss's
 * installer names them. Other slots may hold the configuration of an archive,
 * or belong to a backup tool.
 */
enum content wal_slot_names_content(
    const struct slot_names *names, const struct slot *slot);

/* Returns the name of an unused slot whose node has left, or NULL. */
const char *wal_slot_names_find_orphan(
    const struct slot_names *names, const struct slots *slots);

/*
 * Finds out whether a failover would lose a logical replication slot. Standbys
 * get such a slot, and its progress, only while the primary has
 * enable_slot_log=on.
 * Sets a warning and its remedy, or both to "".
 */
void wal_slot_loss_find(const struct peers *peers, struct moment now,
    struct why *ret_warning, struct why *ret_remedy);

/*
 * How much WAL may a primary keep for a standby that does not stream, and for
 * an unused replication slot?
 */

struct wal_limit_facts {
	unsigned percent; /* parameter wal_limit; 0: no limit */
	/* free_mb: of the fullest node, since standbys keep the same WAL. */
	struct wal_usage wal;
	/* The space for WAL on the other region's smallest disk, also while
	 * that region is absent: it will get all that is kept. 0: not known. */
	uint32_t other_capacity_mb;
	struct slot oldest;
	bool is_building; /* a standby is being rebuilt */
};

/* Returns the new value of max_size_for_xlog_prune in kB, or 0 if the present
 * one stays. */
uint32_t decide_wal_limit_kb(const struct wal_limit_facts *facts);

/* Returns true if the oldest slot must be dropped. */
bool decide_wal_limit_drops(const struct wal_limit_facts *facts);

struct wal_limit {
	struct moment limited_at, dropped_at; /* of the last requests */
	struct slot_names names;
};

/* Sets openGauss's limit, and drops unused slots of standbys that are beyond it
 * or belonged to a node that has left the cluster. */
void wal_limit_tick(struct database *database, struct moment now);

/* Returns the least space that the WAL has or could use on a standby of this
 * cluster that streams; 0 if none is known. */
uint32_t wal_limit_least_capacity_mb(
    const struct database *database, struct moment now);

/*
 * A prediction of the primary's WAL: for which standby or slot it is kept, and
 * when the disk would be full at the present rate.
 */

struct wal_forecast {
	int64_t full_in_s; /* -1: the WAL does not pile up, or is not known */
	uint32_t slot_mb;  /* kept for the oldest logical or unused slot */
	/* A warning if much WAL is kept, otherwise "", and how to end that. */
	struct why warning, remedy;
};

/* Returns how many MB the primary keeps because this node does not stream. */
uint32_t wal_forecast_retained_mb(
    const struct peers *peers, const struct peer *peer, struct moment now);

/* is_limited: the parameter wal_limit is not 0. */
void wal_forecast_make(const struct peers *peers,
    const struct slot_names *names, bool is_limited, struct moment now,
    struct wal_forecast *ret_forecast);

#endif
