/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_backup.h - when a backup is due, and which backups are deleted.
 * Pure.
 */
#ifndef BACKUP_DECIDE_BACKUP_H
#define BACKUP_DECIDE_BACKUP_H

#include <stdbool.h>
#include <stdint.h>

#include "backup/backup_catalog.h"
#include "backup/restore/restore_proof.h"
#include "backup/wal_archived.h"
#include "cli/admin/command_run.h"
#include "cpg/partition.h"
#include "gauss/upgrade.h"

/* How far the clocks of two nodes may differ. */
#define BACKUP_SKEW_S 3600

/* Times are in seconds since 1970. */
struct backup_facts {
	const char *database;
	struct backup_config config;
	/* The last backup's result, from the CIB. */
	struct backup_result result;
	/* The trial restores' state, from the CIB. */
	struct backup_proving proving;
	struct backup_catalog catalog;
	char node[BACKUP_NAME_MAX];
	bool is_primary, is_standby; /* this node, as in struct run_node */
	bool has_primary;
	bool
	    is_cold; /* hot_standby is off, so a standby refuses gs_probackup */
	bool is_archive_off; /* archive_mode is off in this node's settings */
	bool has_rebuild;    /* a node is being rebuilt, or waits for that */
	/* The nodes that are online and have the database. */
	size_t nnodes;
	struct run_node nodes[PARTITION_NODES_MAX];
	char names[PARTITION_NODES_MAX][BACKUP_NAME_MAX];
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
 * Returns the newest good backup, or NULL. Ignores a backup that lacks a
 * tablespace or its base, and one that a wrong clock has dated in the future.
 */
const struct backup *decide_backup_newest(const struct backup_facts *facts);

/*
 * Returns facts->result, updated from the catalog. It assumes that no backup is
 * running, so an attempt without an end time counts as interrupted.
 */
struct backup_result decide_backup_result(const struct backup_facts *facts);

/* Returns true if a primary can still archive the latest commits. */
static inline bool
decide_backup_is_archiving(const struct backup_facts *facts)
{
	return facts->has_primary && !facts->is_archive_off;
}

/* Returns true if there is no good backup since the setup or the last enum
 * backup_event. */
bool decide_backup_is_missing(const struct backup_facts *facts);

/* Returns since when a new backup is due, unless there is one from then on. */
int64_t decide_backup_due_s(const struct backup_facts *facts);

/*
 * Returns time_s, or 0 if a wrong clock has put it into the future, so that
 * such a time delays no backup.
 */
int64_t decide_backup_past(const struct backup_facts *facts, int64_t time_s);

enum backup_work {
	BACKUP_WORK_NONE,
	/*
	 * Delete old backups, after a trial restore or after a failed deletion.
	 */
	BACKUP_WORK_DELETE,
	BACKUP_WORK_MAKE,
};

/* Returns what the schedule asks for, provided that no backup is running. */
enum backup_work decide_backup_work(const struct backup_facts *facts);

/*
 * Marks the backups to delete, provided that none is being made now. Unless
 * proofs are off, a good backup is deleted only after a newer one is proven.
 */
void decide_backup_deletes(
    const struct backup_facts *facts, bool ret_deletes[]);

/* Returns the first position of the WAL that the catalog's backups need, or 0
 * if all WAL is kept.  Sets *ret_unknown to a backup whose start position is
 * unknown, or to NULL. */
struct lsn decide_backup_oldest_wal(
    const struct backup_facts *facts, const struct backup **ret_unknown);

/*
 * Returns the backup on which an incremental backup may be based. Otherwise
 * returns NULL, and sets *why to the reason for a full backup.
 *
 * gs_probackup bases an incremental backup on the newest backup, and takes from
 * that every page that this server has not changed. It cannot tell whether the
 * base has changes that a failover has discarded, because openGauss has only
 * one timeline. So a chain ends when the "origin" changes: see struct backup.
 */
const struct backup *decide_increment_base(
    const struct backup_facts *facts, const char *origin, struct why *why);

/* Returns the full backup with which this backup's chain begins. */
const struct backup *decide_backup_full_of(
    const struct backup_catalog *catalog, const struct backup *backup);

/* A job of the coordinator, and the nodes that may do it. */
struct backup_job {
	bool is_proof; /* otherwise it makes a backup, or deletes old ones */
	/* The nodes to ask in turn until one begins; none if no job is due. */
	size_t n;
	const char *nodes[PARTITION_NODES_MAX];
};

/*
 * Returns the job to start now. The facts must show which attempts still run.
 * The standbys come first, in the order of gaussha run, and then the primary.
 * After a failed attempt the next node has its turn.
 */
struct backup_job decide_job(const struct backup_facts *facts);

/*
 * Returns the newest backup if it still needs its trial restore, or NULL. The
 * full backup of its chain comes first, because only that allows a deletion.
 */
const struct backup *decide_proving_backup(const struct backup_facts *facts);

/*
 * Returns facts->proving, updated from the catalog and the options. It assumes
 * that no trial restore is running, so an attempt without an end time counts as
 * interrupted.
 */
struct backup_proving decide_proving_state(const struct backup_facts *facts);

/*
 * Returns the state to store after this node's attempt at a trial restore. If
 * the attempt had a result, facts->catalog must already contain it.
 */
struct backup_proving decide_proving_ended(const struct backup_facts *facts,
    enum proof_outcome outcome, const char *reason);

#endif
