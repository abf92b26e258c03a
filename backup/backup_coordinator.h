/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_coordinator.h - starts the scheduled backups, on the primary's node.
 *
 * The timer runs "gaussha backup due" on every node every minute. On a standby
 * that only checks the node's access to the storage. On the primary it also
 * asks decide_job() which backup, proof or deletion is due and where, and has
 * that node do it through the envelope (backup_run.h). The keepers take no
 * part, because the storage may hang. See doc/developers/backups.md.
 */
#ifndef BACKUP_COORDINATOR_H
#define BACKUP_COORDINATOR_H

#include <stdbool.h>

struct why;

#define BACKUP_TIMER "gaussha-backup.timer"
/* The job that the manual of GaussHA 0.6.0 told administrators to create. */
#define BACKUP_FORMER_CRON "/etc/cron.d/gaussha-backup"

/*
 * Does one run of the timer for this database, or for all if it is "". Returns
 * the exit status, once the jobs that it has started have ended.
 */
int backup_coordinator_run(const char *database);

/* Runs "systemctl VERB" for this node's timer. */
bool backup_timer_control(const char *verb, struct why *why);

#endif
