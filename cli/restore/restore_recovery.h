/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_recovery.h - recovers a restored backup outside of the cluster.
 *
 * The agent starts a database only as a standby, and a standby ignores
 * restore_command. So a separate server recovers the backup. That server
 * has no clients and no peers, archives nothing, and is then shut down.
 */
#ifndef CLI_RESTORE_RESTORE_RECOVERY_H
#define CLI_RESTORE_RESTORE_RECOVERY_H

#include <stdbool.h>

#include "cli/restore/decide_restore.h"

struct instance;
struct why;

/* Examines the directory; changes nothing. Sets *why for RECOVERY_REFUSED. */
enum recovery_step restore_recovery_look(
    const struct instance *instance, struct why *why);

/* Describes how far the data will be recovered: "to recovery_target_time ...".
 */
void restore_recovery_describe(
    const struct instance *instance, struct why *ret_text);

/*
 * Recovers the directory, or waits for the recovery that an interrupted command
 * has begun. Then gives it this node's settings, and removes its incarnation.
 * Waits as long as the server runs. Returns false and sets *why on failure.
 */
bool restore_recovery_run(
    const struct instance *instance, const char *resource, struct why *why);

#endif
