/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * unlogged_files.h - saves the files of unlogged tables while a former primary
 * runs as a standby, and puts them back for its promotion.
 *
 * openGauss recognizes an unlogged relation by its "init fork", the file
 * OID_init. A server that starts as a standby deletes the relation's other
 * files, and its promotion copies the init fork into their place. So the files
 * get a second name before the start, and the init forks are hidden during the
 * promotion. A step that is left out or interrupted leaves the tables empty, as
 * after a crash.
 *
 * The file gaussha.unlogged has the end of the WAL to which the saved files
 * belong. All functions act with the owner's rights.
 */
#ifndef GAUSS_FILES_UNLOGGED_FILES_H
#define GAUSS_FILES_UNLOGGED_FILES_H

#include <stdbool.h>

#include "gauss/lsn.h"
#include "lib/moment.h"

struct instance;
struct why;

/* Returns true if users have unlogged relations, with or without rows.
 * openGauss's own do not count. */
bool unlogged_files_exist(const struct instance *instance);

/* Returns true if the files prove that no unlogged table of a user has rows.
 * Returns false if not all of them can be examined before the deadline. */
bool unlogged_files_are_empty(
    const struct instance *instance, struct moment deadline);

/* Returns the end of the WAL to which the saved files belong; 0 if there are
 * none. */
struct lsn unlogged_files_saved_at(const struct instance *instance);

/*
 * Call this before every start. Undoes an interrupted unlogged_files_lend(), so
 * that the server resets the tables, and deletes incompletely saved files. Sets
 * *ret_exist as unlogged_files_exist() would.
 */
bool unlogged_files_prepare(
    const struct instance *instance, bool *ret_exist, struct why *why);

/* Saves the files of a primary that has shut down cleanly, with its WAL ending
 * at `end`. */
bool unlogged_files_save(
    const struct instance *instance, struct lsn end, struct why *why);

/* Puts the saved files back and hides the init forks. The server must be a
 * standby that is about to be promoted. */
bool unlogged_files_lend(const struct instance *instance, struct why *why);

/*
 * Shows the init forks again, and deletes the saved files. If is_standby, also
 * deletes the files that unlogged_files_lend() has put back; otherwise they are
 * the tables now.
 */
bool unlogged_files_discard(
    const struct instance *instance, bool is_standby, struct why *why);

#endif
