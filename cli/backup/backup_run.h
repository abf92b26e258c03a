/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_run.h - makes and proves backups on this node, and tells Pacemaker the
 * results.  doc/developers/backups.md follows the nightly run.
 *
 * It takes a lock on the shared storage, not the lock of the cluster: a backup
 * may take hours, and other commands may run meanwhile.
 */
#ifndef CLI_BACKUP_BACKUP_RUN_H
#define CLI_BACKUP_BACKUP_RUN_H

#include <stdbool.h>

#include "cli/backup/backup_storage.h"
#include "cli/backup/decide_backup.h"

/* Then gs_probackup is ended, so that another node can try. */
#define BACKUP_RUN_MS (INT64_C(48) * 3600 * 1000)

/* Starts as all zeros but the database. */
struct backup_run {
	char database[BACKUP_NAME_MAX]; /* "" for the only one */
	struct backup_storage storage;
	struct backup_facts facts;
	/* The names of the nodes that are online, with spaces between them. */
	char online[PARTITION_NODES_MAX * BACKUP_NAME_MAX];
	bool is_cold;        /* hot_standby is off */
	bool follows_region; /* the other region makes the backups */
};

/* Reads this node, its role and its data: all but the configuration, the result
 * and the catalog. */
bool backup_run_observe_node(struct backup_run *run, struct why *why);

/* Reads everything.  Fails if backups are not set up, or the storage is not
 * usable.  Call backup_catalog_done() in either case. */
bool backup_run_observe(struct backup_run *run, struct why *why);

/* Returns false and sets *why if this node cannot make a backup now. */
bool backup_run_has_role(const struct backup_run *run, struct why *why);

/* Sets a cluster property; "" deletes it. */
bool backup_run_store(const char *name, const char *value, struct why *why);

/* Makes a backup, and deletes the old ones that are no longer needed.  It
 * leaves the proof to the timer, unless the schedule is off.  Returns 1, -1 on
 * failure, or 0 if another backup runs.  Sets *why unless it returns 1. */
int backup_run_now(struct backup_run *run, struct why *why);

/* For the timer: reports this node's storage, and does the work that is due. */
bool backup_run_due(struct backup_run *run, const struct cib_database *resource,
    struct why *why);

#endif
