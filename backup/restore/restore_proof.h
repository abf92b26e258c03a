/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_proof.h - proves a backup by restoring it beside the running
 * database, and deletes the result.
 *
 * The primary writes a random mark into its WAL and archives it. The backup
 * must replay the archive up to that mark, and all of its tables and indexes
 * must then be readable. A proof changes nothing of the cluster, so it takes no
 * lock of the cluster. The caller is root.
 */
#ifndef BACKUP_RESTORE_RESTORE_PROOF_H
#define BACKUP_RESTORE_RESTORE_PROOF_H

#include <stdbool.h>

struct restore;
struct restore_order;
struct why;

enum proof_outcome {
	PROOF_PASSED,
	PROOF_FAILED, /* the backup or the archive is bad */
	/* The other outcomes say nothing about the backup. */
	PROOF_NO_ROOM,   /* on the disk, or in the memory */
	PROOF_NOT_TRIED, /* for example, there is no primary */
};

/*
 * Tests the backup with this id, which may be incremental, by a trial restore.
 * "parent" is the directory in which it is unpacked, or "" for the data
 * directory's parent. Sets *why unless the result is PROOF_PASSED.
 */
enum proof_outcome restore_proof_run(
    const char *database, const char *id, const char *parent, struct why *why);

/*
 * Runs gaussha restore --trial, which tests the backup that leads to
 * order->time. If is_present is true, that time is now, and the recovery must
 * reach a restore point that the primary writes.
 */
bool restore_proof_trial(
    const struct restore_order *order, bool is_present, struct why *why);

typedef bool restore_reader(
    void *context, const struct restore *restore, struct why *why);

/*
 * As a trial, but calls reader() instead of checking the pages, while the
 * server runs in restore->restored. Returns false if either fails.
 */
bool restore_proof_read(const struct restore_order *order,
    restore_reader *reader, void *context, struct why *why);

#endif
