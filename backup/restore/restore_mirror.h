/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_mirror.h - a catalog of links to the backups, in /run.
 *
 * gs_probackup writes a lock and a status into each backup that it unpacks, and
 * fails if the storage is full or read-only. With the mirror as its catalog, it
 * only reads the storage.
 */
#ifndef BACKUP_RESTORE_RESTORE_MIRROR_H
#define BACKUP_RESTORE_RESTORE_MIRROR_H

#include <limits.h>
#include <stdbool.h>

struct restore;
struct why;

/* Replaces the mirror that an interrupted command has left. */
bool restore_mirror_make(
    const struct restore *restore, char ret_path[PATH_MAX], struct why *why);

/*
 * Copies gs_probackup's verdict on corrupt backups into the real catalog.
 * Returns false if there is none, or if it cannot be written.
 */
bool restore_mirror_pass_on_damage(
    const struct restore *restore, const char *path);

#endif
