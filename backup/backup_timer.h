/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_timer.h - starts and stops this node's systemd timer for backups.
 *
 * Pacemaker's unit starts the timer on every node. The systemd of RHEL 8 logs
 * each run of the timer, so the timer is stopped in a cluster without backups.
 */
#ifndef BACKUP_TIMER_H
#define BACKUP_TIMER_H

#include <stdbool.h>

struct cib;
struct why;

#define BACKUP_TIMER "gaussha-backup.timer"
/* The job that the manual of GaussHA 0.6.0 told administrators to create. */
#define BACKUP_FORMER_CRON "/etc/cron.d/gaussha-backup"

bool backup_timer_start(struct why *why);

/*
 * Stops the timer, unless a database has backups set up or that is not known.
 * Call it only on a node that has the cluster's current CIB.
 */
bool backup_timer_stop_if_unused(const struct cib *cib, struct why *why);

#endif
