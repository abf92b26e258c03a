/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_replay.h - finds where the replay to a time must end, and gives the
 * server no WAL beyond that position (backup/restore/wal_cut.h).
 *
 * openGauss itself stops only at the first ordinary commit with a later time.
 * It would replay later two-phase commits, and the changes of that commit in
 * MOT tables, and it would stop at a commit with a wrong clock.
 *
 * The unpacked backup gets the list of the archived files that the server may
 * fetch, and in pg_xlog the last file, which is empty after the cut.
 */
#ifndef BACKUP_RESTORE_RESTORE_REPLAY_H
#define BACKUP_RESTORE_RESTORE_REPLAY_H

#include <stdbool.h>
#include <stdint.h>
#include <time.h>

#include "backup/restore/wal_cut.h"

struct instance;
struct restore_target;
struct why;

/*
 * Cuts the WAL of an unpacked backup, unless that is done. The archive is read
 * as it was before the restore at before_s; 0 means as it is now. Does nothing
 * if only the server can find this target, or read this WAL.
 */
bool restore_replay_prepare(const struct instance *restored,
    const struct restore_target *target, time_t before_s, struct why *why);

/* Returns false if the WAL of this directory was not cut for this target. */
bool restore_replay_read(const struct instance *restored,
    const struct restore_target *target, struct wal_cut *ret_cut);

/* Deletes the files of restore_replay_prepare(). */
bool restore_replay_forget(const struct instance *restored, struct why *why);

/* Returns the number of prepared transactions that the data has in files. */
unsigned restore_replay_count_prepared(const struct instance *restored);

/* Returns a max_prepared_transactions that suffices for the replay. */
uint64_t restore_replay_prepared_needed(const struct instance *restored);

#endif
