/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_backup.h - when a node makes a backup, and what is deleted.  Pure.
 */
#ifndef CLI_BACKUP_DECIDE_BACKUP_H
#define CLI_BACKUP_DECIDE_BACKUP_H

#include <stdbool.h>
#include <stdint.h>

#include "cli/admin/command_run.h"
#include "cli/backup/backup_catalog.h"
#include "cpg/partition.h"
#include "gauss/upgrade.h"

/* How long a backup is left to the chosen node, and to the other standbys. */
#define BACKUP_STANDBY_WAITS_S (30 * 60)
#define BACKUP_PRIMARY_WAITS_S (40 * 60)
/* The node of a failed attempt lets the others try first. */
#define BACKUP_RETRY_S (60 * 60)
/* How far the clocks of two nodes may differ. */
#define BACKUP_SKEW_S 3600

enum backup_role {
	BACKUP_ROLE_NONE,   /* this node cannot make a backup now */
	BACKUP_ROLE_CHOSEN, /* as by gaussha run --on any */
	BACKUP_ROLE_STANDBY,
	BACKUP_ROLE_PRIMARY,
};

/* Times are in seconds since 1970. */
struct backup_facts {
	struct backup_config config;
	struct backup_result result;   /* as Pacemaker has it */
	struct backup_proving proving; /* the same */
	struct backup_catalog catalog;
	char node[BACKUP_NAME_MAX];
	int64_t node_id;
	enum backup_role role; /* for making a backup */
	bool has_primary;
	/* The nodes that are online and have the database. */
	size_t nnodes;
	struct run_node nodes[PARTITION_NODES_MAX];
	int64_t now_s;
	int64_t scheduled_s; /* when it was last the configured time of day */
	int64_t restored_s;  /* of the last restore, or 0 */
	unsigned release;    /* of the installed openGauss, or 0 */
	struct upgrade_state upgrade;
};

/* Returns the role of a node whose own settings have hot_standby=off.  Such a
 * standby refuses gs_probackup, and the other nodes have the same setting. */
enum backup_role decide_backup_cold_role(
    enum backup_role role, bool is_primary);

/* Returns the newest good backup, or NULL.  Ignores a backup that lacks a
 * tablespace or its base, and one whose start is in the future, because a clock
 * was wrong. */
const struct backup *decide_backup_newest(const struct backup_facts *facts);

/* Returns the result, updated from the catalog.  It assumes that no backup
 * runs, so an attempt without an end was interrupted. */
struct backup_result decide_backup_result(const struct backup_facts *facts);

/* Returns false if Pacemaker's result shows that this node has nothing to do.
 * Needs no catalog. */
bool decide_backup_reads_catalog(const struct backup_facts *facts);

/* Returns true if there is no good backup since the setup, the last restore or
 * the last upgrade. */
bool decide_backup_is_missing(const struct backup_facts *facts);

/* Work that one of the nodes must do: a backup or a proof. */
struct backup_turn {
	enum backup_role role;
	int64_t due_s;
	int64_t failed_s;  /* the end of the last attempt, if it has failed */
	int64_t failing_s; /* as in struct backup_result */
	const char *node;  /* of the last attempt */
};

/* Returns true if this node has left the work to the others for long enough. */
bool decide_backup_turn(
    const struct backup_facts *facts, const struct backup_turn *turn);

enum backup_work {
	BACKUP_WORK_NONE,
	BACKUP_WORK_DELETE, /* after a proof, or after a failed deletion */
	BACKUP_WORK_MAKE,
};

/* What the schedule wants of this node, if no backup runs. */
enum backup_work decide_backup_work(const struct backup_facts *facts);

/* Returns true if the backup is to be deleted, provided that none of gaussha
 * backup runs.  Unless proofs are off, a good one needs a newer proven one. */
bool decide_backup_deletes(
    const struct backup_facts *facts, const struct backup *backup);

/* Returns the first position of the WAL that the catalog's backups need, or 0
 * if all WAL is kept.  Sets *ret_unknown to a backup whose start position is
 * unknown, or to NULL. */
struct lsn decide_backup_oldest_wal(
    const struct backup_facts *facts, const struct backup **ret_unknown);

#endif
