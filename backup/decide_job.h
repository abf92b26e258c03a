/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_job.h - which job is due, which node does it, and what is recorded of
 * a proof. Pure.
 */
#ifndef BACKUP_DECIDE_JOB_H
#define BACKUP_DECIDE_JOB_H

#include "backup/decide_backup.h"
#include "backup/restore/restore_proof.h"

struct backup_job {
	bool is_proof; /* otherwise it makes a backup, or deletes old ones */
	/* The nodes to ask in turn until one begins; none if no job is due. */
	size_t n;
	const char *nodes[PARTITION_NODES_MAX];
};

/*
 * Returns the job to start now. The facts must show which attempts still run.
 * The standbys come first, in the order of gaussha run, and then the primary.
 * After a failed attempt the next node has its turn.
 */
struct backup_job decide_job(const struct backup_facts *facts);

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
 * Returns the state to store after this node's attempt at a trial restore. If
 * the attempt had a result, facts->catalog must already contain it.
 */
struct backup_proving decide_proving_ended(const struct backup_facts *facts,
    enum proof_outcome outcome, const char *reason);

#endif
