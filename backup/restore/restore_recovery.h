/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_recovery.h - recovers a restored backup outside of the cluster.
 *
 * The agent starts a database only as a standby, and a standby ignores
 * restore_command. So a separate server recovers the backup. That server
 * has no clients and no peers, archives nothing, and is then shut down.
 */
#ifndef BACKUP_RESTORE_RESTORE_RECOVERY_H
#define BACKUP_RESTORE_RESTORE_RECOVERY_H

#include <stdbool.h>

#include "backup/restore/decide_restore.h"

struct instance;
struct restore;
struct why;

/*
 * Returns false and sets *why if the directory's path cannot hold the
 * recovering server's socket, because it is too long or has a comma.
 */
bool restore_recovery_suits_path(const char *directory, struct why *why);

/*
 * For a trial restore: recovers a backup that was just unpacked, and on success
 * leaves its server running.
 */
bool restore_recovery_open(const struct restore *restore, struct why *why);

/* Examines the directory; changes nothing. Sets *why for RECOVERY_REFUSED. */
enum recovery_step restore_recovery_examine(
    const struct instance *instance, struct why *why);

/*
 * Recovers the restored directory, or waits for the recovery that an
 * interrupted command has begun. Waits as long as the replay advances. A
 * directory beside the data directory is then isolated like a kept copy, so
 * that it can be read before it is used. Returns false and sets *why on
 * failure.
 */
bool restore_recovery_run(const struct restore *restore, struct why *why);

/* Gives the recovered directory this node's settings, and removes what
 * restore_result_observe() reads. */
bool restore_recovery_finish(const struct restore *restore, struct why *why);

#endif
