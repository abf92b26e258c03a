/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_unpack.h - unpacks a backup with gs_probackup, and deletes it again.
 *
 * The file gaussha.target, with the time in UTC, is written last and deleted
 * first. So a directory that has it is complete, and is never recovered to
 * another time. When the cluster starts the data, the file is renamed to
 * gaussha.restored-to, because backups copy it: it must not make a half
 * unpacked backup look complete.
 */
#ifndef CLI_RESTORE_RESTORE_UNPACK_H
#define CLI_RESTORE_RESTORE_UNPACK_H

#include <stdbool.h>
#include <time.h>

struct instance;
struct restore;
struct why;

/* Returns true if the directory was unpacked for this time. */
bool restore_unpack_is_for(
    const struct instance *directory, struct timespec time);

/* Returns true if the data directory was restored to this time. */
bool restore_unpack_was_for(
    const struct instance *present, struct timespec time);

/* Renames gaussha.target, if the data directory has it. */
bool restore_unpack_retire(const struct instance *present, struct why *why);

/* Unpacks the restore's source into its directory, which is missing or empty,
 * and writes recovery.conf. */
bool restore_unpack(const struct restore *restore, struct why *why);

/* Stops a recovery in the restore's directory, and deletes the directory. Fails
 * if the administrator has opened it with gaussha copy. */
bool restore_unpack_discard(const struct restore *restore, struct why *why);

/* Returns false and sets *why if the directory's disk is nearly full. The
 * node's database may be on it too. */
bool restore_unpack_leaves_room(
    const struct instance *directory, struct why *why);

/* Runs a program of the system as the database's owner, for hours if needed. */
bool restore_unpack_as_owner(
    const struct restore *restore, const char *const argv[], struct why *why);

#endif
