/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_last_wal.h - gets the WAL that is not archived yet. openGauss
 * archives only full files, so the last commits are usually missing.
 */
#ifndef BACKUP_RESTORE_RESTORE_LAST_WAL_H
#define BACKUP_RESTORE_RESTORE_LAST_WAL_H

#include <stdbool.h>

struct restore;
struct why;

/*
 * Makes the primary commit after the target time, so that the recovery can
 * detect that it has reached the target. The primary then archives the WAL file
 * with that commit, and with order.point if that is set. Returns false and sets
 * *why if there is no primary, or after the timeout.
 */
bool restore_last_wal_archive(const struct restore *restore, struct why *why);

/* Copies the WAL files that the archive lacks from this node's data directory
 * into the unpacked backup. Returns false and sets *why if a copy fails. */
bool restore_last_wal_copy(const struct restore *restore, struct why *why);

/* The primary's part of restore_last_wal_archive(). */
extern const struct envelope_command restore_last_wal_command;

#endif
