/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_proving.h - which backup is proven next, on which node, and what
 * Pacemaker is told about it.  Pure.
 */
#ifndef CLI_BACKUP_DECIDE_PROVING_H
#define CLI_BACKUP_DECIDE_PROVING_H

#include "cli/backup/decide_backup.h"
#include "cli/restore/restore_proof.h"

/* Returns the newest full backup if it awaits its proof, or NULL. */
const struct backup *decide_proving_backup(const struct backup_facts *facts);

/* Returns facts->proving, updated from the catalog and the options.  It assumes
 * that no proof runs, so an attempt without an end was interrupted. */
struct backup_proving decide_proving_state(const struct backup_facts *facts);

/* Returns true if this node is to prove that backup now, if no proof runs. */
bool decide_proving_is_due(const struct backup_facts *facts);

/* Returns the state after this node's attempt.  The catalog has its verdict
 * already, if there is one. */
struct backup_proving decide_proving_ended(const struct backup_facts *facts,
    enum proof_outcome outcome, const char *reason);

#endif
