/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_datadir.h - replaces the content of a data directory that cannot be
 * renamed, or whose disk has no room for a second database.
 *
 * The directory is first marked as half built, so that no server starts in it.
 * The backup is unpacked and recovered in a subdirectory, whose entries are
 * then moved up.  The mark is removed last.  Every function can be repeated
 * after an interruption.  No server may run in the directory.
 */
#ifndef CLI_RESTORE_RESTORE_DATADIR_H
#define CLI_RESTORE_RESTORE_DATADIR_H

#include <limits.h>
#include <stdbool.h>

struct instance;
struct why;

/* Writes the path of the subdirectory.  Returns false if it is too long. */
bool restore_datadir_inner(const char *datadir, char ret_path[PATH_MAX]);

/* Copies the data, with its WAL, to a kept copy of this path, unless that
 * exists.  The copy takes over the files of tablespaces elsewhere. */
bool restore_datadir_copy(
    const struct instance *present, const char *copy, struct why *why);

/* Returns true from restore_datadir_give_up() until restore_datadir_fill(). */
bool restore_datadir_is_given_up(const struct instance *present);

/* Deletes the tables and tablespaces, after making a kept copy unless copy is
 * NULL.  The WAL and the small files stay, because the recovery may need them.
 */
bool restore_datadir_give_up(
    const struct instance *present, const char *copy, struct why *why);

/* Deletes those too. */
bool restore_datadir_empty(const struct instance *present, struct why *why);

/* Makes a copy of a recovered directory the subdirectory. */
bool restore_datadir_take(const struct instance *present,
    const struct instance *recovered, struct why *why);

/* Deletes that directory, which has its name only while it is complete. */
bool restore_datadir_drop(const struct instance *present,
    const struct instance *recovered, struct why *why);

/* Moves the entries of the subdirectory up, if it exists.  A link or a mount
 * point for the WAL or another part stays, and gets that part's files. */
bool restore_datadir_fill(const struct instance *present, struct why *why);

#endif
