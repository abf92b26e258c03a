/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_verify.h - checks every table and index of a recovered backup.
 *
 * The session is the superuser's, so no statement may plan a query on a user's
 * relation: the planner runs the functions in its indexes and constraints.
 */
#ifndef BACKUP_RESTORE_RESTORE_VERIFY_H
#define BACKUP_RESTORE_RESTORE_VERIFY_H

#include "backup/restore/decide_proof.h"
#include "lib/moment.h"

struct instance;
struct restore;
struct restore_source;
struct why;

/*
 * Checks the pages and rows of all tables and indexes through the server that
 * runs in "recovered", and prints the counts. A relation that the server
 * refuses to read is printed and skipped. Returns READ_SOUND, or sets *why and
 * returns READ_DAMAGED or READ_DISTURBED.
 */
enum read_result restore_verify(
    const struct instance *recovered, struct moment deadline, struct why *why);

/*
 * For a restore: checks the recovered backup, whose server runs. Unless it is
 * sound, the reason is stored in its directory. Returns false only if that
 * fails.
 */
bool restore_verify_and_note(const struct restore *restore, struct why *why);

/* Reads the stored reason, or "". */
void restore_verify_read_note(
    const struct instance *recovered, struct why *ret_reason);

bool restore_verify_forget(const struct instance *recovered, struct why *why);

/*
 * If the replay or the check has found damage, records a failed proof for the
 * unpacked backup, unless it is proven. The next restore then prefers another
 * backup. Does nothing if this cluster may not write to the storage. `failure`
 * is the reason why the recovery has failed, or NULL.
 */
void restore_verify_blame(const struct restore *restore,
    const struct restore_source *source, const struct why *failure);

#endif
