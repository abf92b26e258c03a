/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_increment.h - whether the next backup may be incremental. Pure.
 *
 * gs_probackup bases an incremental backup on the newest backup, and takes from
 * that every page that this server has not changed. It cannot tell whether the
 * base has changes that a failover has discarded, because openGauss has only
 * one timeline. So a chain of incremental backups ends when the term changes,
 * or when the data is another node's or has been rebuilt.
 */
#ifndef BACKUP_DECIDE_INCREMENT_H
#define BACKUP_DECIDE_INCREMENT_H

struct backup;
struct backup_facts;
struct why;

/*
 * Returns the backup on which an incremental backup may be based. Otherwise
 * returns NULL, and sets *why to the reason for a full backup. origin is the
 * result of backup_increment_origin().
 */
const struct backup *decide_increment_base(
    const struct backup_facts *facts, const char *origin, struct why *why);

#endif
