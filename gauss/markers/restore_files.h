/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_files.h - the files that show a running or a past restore.
 */
#ifndef GAUSS_MARKERS_RESTORE_FILES_H
#define GAUSS_MARKERS_RESTORE_FILES_H

#include <limits.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

struct instance;
struct why;

/*
 * The file gaussha.restored identifies the last "gaussha restore" that a data
 * directory descends from.
 *
 * The command writes the file, and builds copy it to the other nodes. Data with
 * an earlier time than the resource's parameter "restored" is superseded: the
 * agent never starts it, so it cannot be promoted, however much WAL it has.
 */

#define RESTORE_MARK_ORIGIN_MAX (PATH_MAX + 300)

/* In the file: "TIME TERM ORIGIN\n". */
struct restore_mark {
	unsigned time_s; /* since 1970; 0: the data was never restored */
	/*
	 * The highest term (the counter of promotions) that the cluster had
	 * given to a primary before the restore.
	 */
	uint64_t term;
	/* Where the restored data came from, as "NODE:DIRECTORY". */
	char origin[RESTORE_MARK_ORIGIN_MAX];
};

/* Parses the text of gaussha.restored. Returns false, and zeroes *ret_mark, if
 * it is invalid. Pure. */
bool restore_mark_parse(const char *text, struct restore_mark *ret_mark);

/*
 * Reads gaussha.restored. If the file is missing, time_s is 0. Returns false if
 * the file cannot be read.
 */
bool restore_mark_read(
    const struct instance *instance, struct restore_mark *ret_mark);

/* Writes gaussha.restored. The file is on disk when this returns true. */
bool restore_mark_write(const struct instance *instance,
    const struct restore_mark *mark, struct why *why);

/* Deletes gaussha.restored. A missing file is no error. */
bool restore_mark_remove(const struct instance *instance, struct why *why);

/*
 * A special replication slot marks an instance as being restored from an
 * archive. While the slot exists, openGauss refuses disable_conn() on a
 * standby: "can not execute in obs recovery mode".
 */

#define RECOVERY_SLOT_MAX 64

/* Finds the first slot that marks a restore; returns false if there is none.
 * Reads the slots' files, because no SQL function shows this. */
bool restore_slot_find(
    const struct instance *instance, char ret_name[RECOVERY_SLOT_MAX]);

/* Returns true if this content of a slot's state file marks a restore. */
bool restore_slot_is_one(const char *bytes, size_t n);

#endif
