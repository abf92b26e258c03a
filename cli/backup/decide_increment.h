/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_increment.h - whether the next backup may be an increment.  Pure.
 *
 * gs_probackup bases an increment on the newest backup, and takes from it every
 * page that this server has not changed.  It cannot tell whether that backup
 * has changes that a failover has discarded, because openGauss has only one
 * timeline.  So a chain ends with its term, and with its node's data.
 */
#ifndef CLI_BACKUP_DECIDE_INCREMENT_H
#define CLI_BACKUP_DECIDE_INCREMENT_H

struct backup;
struct backup_facts;
struct why;

/* Returns the base of the increment.  Otherwise returns NULL, and sets *why to
 * the reason for a full backup.  origin is that of backup_increment_origin().
 */
const struct backup *decide_increment_base(
    const struct backup_facts *facts, const char *origin, struct why *why);

#endif
