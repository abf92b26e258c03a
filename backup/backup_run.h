/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_run.h - makes backups on this node, proves them by a trial restore,
 * and stores the results in Pacemaker's cluster properties.
 * doc/developers/backups.md describes the nightly run.
 *
 * These functions take a lock on the shared storage, not the cluster lock,
 * because a backup may take hours, and other commands may run meanwhile.
 */
#ifndef BACKUP_RUN_H
#define BACKUP_RUN_H

#include <stdbool.h>

#include "backup/backup_storage.h"
#include "backup/decide_backup.h"

/* After this time gs_probackup is killed, so that another node can try. */
#define BACKUP_RUN_MS (INT64_C(48) * 3600 * 1000)

/*
 * The state of one gaussha backup command. The caller zeroes it and sets only
 * "database".
 */
struct backup_run {
	char database[BACKUP_NAME_MAX]; /* "" for the only one */
	struct backup_storage storage;
	struct backup_facts facts;
	/* The names of the nodes that are online, with spaces between them. */
	char online[PARTITION_NODES_MAX * BACKUP_NAME_MAX];
	bool is_cold;        /* hot_standby is off */
	bool follows_region; /* the other region makes the backups */
};

/*
 * Reads the facts about this node, its role and its data. Does not read the
 * backup configuration, the last result or the catalog.
 */
bool backup_run_observe_node(struct backup_run *run, struct why *why);

/*
 * Reads all facts. Fails if backups are not set up, or the storage is not
 * usable. Call backup_catalog_done() in either case.
 */
bool backup_run_observe(struct backup_run *run, struct why *why);

/* Returns false and sets *why if this node cannot make a backup now. */
bool backup_run_has_role(const struct backup_run *run, struct why *why);

/* Sets a cluster property; "" deletes it. */
bool backup_run_store(const char *name, const char *value, struct why *why);

/*
 * Makes a backup if demand asks for one once the storage is locked, and deletes
 * the old ones that are no longer needed. The trial restore is left to the
 * backup timer, unless the schedule is off. Returns 1 on success, -1 on
 * failure, or 0 if another backup is running. Sets *why unless it returns 1.
 */
int backup_run_now(
    struct backup_run *run, enum backup_demand demand, struct why *why);

/*
 * Called by the backup timer. Reports in a cluster property whether this node
 * can use the storage, and makes, proves or deletes backups if that is due.
 */
bool backup_run_due(struct backup_run *run, const struct cib_database *resource,
    struct why *why);

#endif
