/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_proving.h - which backup is proven next by a trial restore, on which
 * node, and which state is stored in the CIB. Pure.
 */
#ifndef BACKUP_DECIDE_PROVING_H
#define BACKUP_DECIDE_PROVING_H

#include "backup/decide_backup.h"
#include "backup/restore/restore_proof.h"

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
 * Returns true if this node is to run the trial restore of
 * decide_proving_backup() now, provided that no other one is running.
 */
bool decide_proving_is_due(const struct backup_facts *facts);

/*
 * Returns the state to store after this node's attempt at a trial restore. If
 * the attempt had a result, facts->catalog must already contain it.
 */
struct backup_proving decide_proving_ended(const struct backup_facts *facts,
    enum proof_outcome outcome, const char *reason);

#endif
