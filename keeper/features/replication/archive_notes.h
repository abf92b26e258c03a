/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * archive_notes.h - notes in the WAL archive each promotion that begins a new
 * history: backup/wal_archived.h.
 */
#ifndef KEEPER_FEATURES_REPLICATION_ARCHIVE_NOTES_H
#define KEEPER_FEATURES_REPLICATION_ARCHIVE_NOTES_H

#include <stdbool.h>
#include <time.h>

struct database;
struct history;
struct instance;
struct promotion_entry;
struct restore_mark;
struct why;

/*
 * Returns true if the i-th promotion is later than that of the last restore.
 * That one is forced, but the restore has its own note. Pure.
 */
bool archive_notes_follows_restore(
    const struct history *history, unsigned i, const struct restore_mark *mark);

/*
 * Returns true if the archive has WAL beyond the position of this node's
 * promotion, which another server has written since since_s. Run it as the
 * owner.
 */
bool archive_notes_find_abandoned(const struct instance *owner,
    const char *archive, const struct promotion_entry *entry, time_t since_s);

/* Writes the missing notes. Hangs if the storage does. */
bool archive_notes_write(const struct database *database,
    const struct instance *owner, const char *archive, struct why *why);

#endif
