/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_backup.h - when a node makes a backup, and what is deleted.  Pure.
 */
#ifndef CLI_BACKUP_DECIDE_BACKUP_H
#define CLI_BACKUP_DECIDE_BACKUP_H

#include <stdbool.h>
#include <stdint.h>

#include "cli/backup/backup_catalog.h"
#include "gauss/upgrade.h"

/* How long a backup is left to the chosen node, and to the other standbys. */
#define BACKUP_STANDBY_WAITS_S (30 * 60)
#define BACKUP_PRIMARY_WAITS_S (40 * 60)
/* The node of a failed attempt lets the others try first. */
#define BACKUP_RETRY_S (60 * 60)

enum backup_role {
	BACKUP_ROLE_NONE,   /* this node cannot make a backup now */
	BACKUP_ROLE_CHOSEN, /* as by gaussha run --on any */
	BACKUP_ROLE_STANDBY,
	BACKUP_ROLE_PRIMARY,
};

/* Times are in seconds since 1970. */
struct backup_facts {
	struct backup_config config;
	struct backup_result result; /* as Pacemaker has it */
	struct backup_catalog catalog;
	char node[BACKUP_NAME_MAX];
	enum backup_role role;
	bool has_primary;
	int64_t now_s;
	int64_t scheduled_s; /* when it was last the configured time of day */
	int64_t restored_s;  /* of the last restore, or 0 */
	unsigned release;    /* of the installed openGauss, or 0 */
	struct upgrade_state upgrade;
};

/* Returns the newest good backup, or NULL.  Ignores a backup whose start is in
 * the future, because a clock was wrong. */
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

enum backup_work {
	BACKUP_WORK_NONE,
	BACKUP_WORK_DELETE, /* the backup is good, but the deletion has failed
			     */
	BACKUP_WORK_MAKE,
};

/* What the schedule wants of this node, if no backup runs. */
enum backup_work decide_backup_work(const struct backup_facts *facts);

/* Returns true if the backup is to be deleted, provided that none of gaussha
 * backup runs. */
bool decide_backup_deletes(
    const struct backup_facts *facts, const struct backup *backup);

/* Returns the first position of the WAL that the catalog's backups need, or 0
 * if all WAL is kept.  Sets *ret_unknown to a backup whose start position is
 * unknown, or to NULL. */
struct lsn decide_backup_oldest_wal(
    const struct backup_facts *facts, const struct backup **ret_unknown);

#endif
