/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_backup.h - when a node makes a backup, and which backups are deleted.
 * Pure.
 */
#ifndef BACKUP_DECIDE_BACKUP_H
#define BACKUP_DECIDE_BACKUP_H

#include <stdbool.h>
#include <stdint.h>

#include "backup/backup_catalog.h"
#include "cli/admin/command_run.h"
#include "cpg/partition.h"
#include "gauss/upgrade.h"
#include "gauss/wal/wal_files.h"

/*
 * How long another standby, and the primary, wait for the chosen node to make a
 * due backup before they make it themselves.
 */
#define BACKUP_STANDBY_WAITS_S (30 * 60)
#define BACKUP_PRIMARY_WAITS_S (40 * 60)
/*
 * After a failed attempt a node waits this long, so that the other nodes try
 * first.
 */
#define BACKUP_RETRY_S (60 * 60)
/* How far the clocks of two nodes may differ. */
#define BACKUP_SKEW_S 3600

enum backup_role {
	BACKUP_ROLE_NONE,   /* this node cannot make a backup now */
	BACKUP_ROLE_CHOSEN, /* the node that gaussha run --on any chooses */
	BACKUP_ROLE_STANDBY,
	BACKUP_ROLE_PRIMARY,
};

/* Times are in seconds since 1970. */
struct backup_facts {
	struct backup_config config;
	/* The last backup's result, from the CIB. */
	struct backup_result result;
	/* The trial restores' state, from the CIB. */
	struct backup_proving proving;
	struct backup_catalog catalog;
	char node[BACKUP_NAME_MAX];
	int64_t node_id;
	enum backup_role role; /* this node's role in making a backup */
	bool has_primary;
	/* The nodes that are online and have the database. */
	size_t nnodes;
	struct run_node nodes[PARTITION_NODES_MAX];
	int64_t now_s;
	/* The most recent time at which the daily backup was due. */
	int64_t scheduled_s;
	int64_t restored_s; /* time of the last restore, or 0 */
	/*
	 * The note of the promotion with which the present history began, or
	 * zeros. This and the gap are read together with the catalog.
	 */
	struct archived_file promotion;
	struct archived_gap gap; /* after the newest backup */
	unsigned release; /* release number of the installed openGauss, or 0 */
	struct upgrade_state upgrade;
};

/*
 * Returns the backup role of a node that has hot_standby=off. Only the primary
 * can then make backups, because such a standby refuses gs_probackup, and the
 * other nodes have the same setting.
 */
enum backup_role decide_backup_cold_role(
    enum backup_role role, bool is_primary);

/*
 * Returns the newest good backup, or NULL. Ignores a backup that lacks a
 * tablespace or its base, and one that a wrong clock has dated in the future.
 */
const struct backup *decide_backup_newest(const struct backup_facts *facts);

/*
 * Returns facts->result, updated from the catalog. It assumes that no backup is
 * running, so an attempt without an end time counts as interrupted.
 */
struct backup_result decide_backup_result(const struct backup_facts *facts);

/*
 * Returns true if this node must read the backup catalog, and false if the
 * state in the CIB already shows that it has nothing to do.
 */
bool decide_backup_reads_catalog(const struct backup_facts *facts);

/* Returns true if there is no good backup since the setup or the last enum
 * backup_event. */
bool decide_backup_is_missing(const struct backup_facts *facts);

/* A backup or a trial restore that one of the nodes must do. */
struct backup_turn {
	enum backup_role role;
	int64_t due_s;
	int64_t failed_s; /* the end of the last attempt, if it has failed */
	/* When the present series of failed attempts began. */
	int64_t failing_s;
	const char *node; /* the node of the last attempt */
};

/*
 * Returns true if it is this node's turn to make the backup or the trial
 * restore: it is the node chosen for that, or has waited long enough for the
 * other nodes.
 */
bool decide_backup_turn(
    const struct backup_facts *facts, const struct backup_turn *turn);

enum backup_work {
	BACKUP_WORK_NONE,
	/*
	 * Delete old backups, after a trial restore or after a failed deletion.
	 */
	BACKUP_WORK_DELETE,
	BACKUP_WORK_MAKE,
};

/*
 * Returns what this node must do now according to the schedule, provided that
 * no backup is running.
 */
enum backup_work decide_backup_work(const struct backup_facts *facts);

enum backup_demand {
	BACKUP_IF_DUE,     /* the backup timer */
	BACKUP_IF_MISSING, /* gaussha backup setup */
	BACKUP_ALWAYS,     /* gaussha backup now */
};

/*
 * Returns what the holder of the storage's lock must do. Another backup may
 * have ended while it waited for that lock.
 */
enum backup_work decide_backup_demanded(
    const struct backup_facts *facts, enum backup_demand demand);

/*
 * Returns true if the backup is to be deleted, provided that gaussha backup is
 * not making one now. Unless trial restores are off, a good backup is deleted
 * only after a newer one has passed its trial restore.
 */
bool decide_backup_deletes(
    const struct backup_facts *facts, const struct backup *backup);

/* Returns the first position of the WAL that the catalog's backups need, or 0
 * if all WAL is kept.  Sets *ret_unknown to a backup whose start position is
 * unknown, or to NULL. */
struct lsn decide_backup_oldest_wal(
    const struct backup_facts *facts, const struct backup **ret_unknown);

#endif
