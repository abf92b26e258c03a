/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * store.h - the keeper's files.
 *
 * <database>.record has the stored state, <database>.history the completed
 * promotions, <database>.told the entries that were exported to the
 * metadatabase, <database>.watermark this node's watermark, <database>.ending
 * the event that last ended this node's service, fencings the fencings of all
 * nodes, and roster the identities of the cluster and its nodes, to which all
 * these files belong.
 *
 * A file is replaced as a whole and synced before the call returns, because the
 * promise to join no lower view must survive a power loss. A node without a
 * record file is new: it stores the record, but its copy does not count toward
 * a majority yet.
 */
#ifndef KEEPER_SERVICES_STORE_STORE_H
#define KEEPER_SERVICES_STORE_STORE_H

#include <stddef.h>

#include "keeper/core/record/record.h"
#include "keeper/services/store/fencings.h"
#include "keeper/services/store/history.h"
#include "keeper/services/store/watermark.h"
#include "lib/wire.h"

struct roster;
struct why;

#define STORE_BYTES_MAX     16384
#define STORE_NAME_MAX      (WIRE_NAME_MAX + 16)
#define STORE_FENCINGS_FILE "fencings"
#define STORE_ROSTER_FILE   "roster"

/*
 * These encode and decode the contents of the files. They return 0 or false if
 * the data does not fit or is invalid.
 */
size_t store_put_state(unsigned char *buf, size_t size, const char *database,
    const struct stored_state *stored);
bool store_get_state(const void *bytes, size_t nbytes, const char *database,
    struct stored_state *ret_stored);
size_t store_put_history(unsigned char *buf, size_t size, const char *database,
    const struct history *history);
bool store_get_history(const void *bytes, size_t nbytes, const char *database,
    struct history *ret_history);
size_t store_put_watermark(unsigned char *buf, size_t size,
    const char *database, const struct watermark *mark);
bool store_get_watermark(const void *bytes, size_t nbytes, const char *database,
    struct watermark *ret_mark);
size_t store_put_fencings(
    unsigned char *buf, size_t size, const struct fencings *fencings);
bool store_get_fencings(
    const void *bytes, size_t nbytes, struct fencings *ret_fencings);
size_t store_put_roster(
    unsigned char *buf, size_t size, const struct roster *roster);
bool store_get_roster(
    const void *bytes, size_t nbytes, struct roster *ret_roster);

/*
 * These encode and decode which entries of a history were exported, and to
 * which metadatabase. store_get_exported() sets is_exported and exported_to in
 * the history.
 */
size_t store_put_exported(unsigned char *buf, size_t size, const char *database,
    const struct history *history);
bool store_get_exported(const void *bytes, size_t nbytes, const char *database,
    struct history *history);

void store_record_file(const char *database, char ret_name[STORE_NAME_MAX]);
void store_history_file(const char *database, char ret_name[STORE_NAME_MAX]);
void store_watermark_file(const char *database, char ret_name[STORE_NAME_MAX]);
void store_exported_file(const char *database, char ret_name[STORE_NAME_MAX]);

/*
 * Waits until the file is synced. Needs no free disk space (own_files.h). If it
 * returns false, *why has the reason and the file may have its old contents.
 */
bool store_write(const char *directory, const char *name, const void *bytes,
    size_t nbytes, struct why *why);

/* Renames the file to <name>.former if it exists, and syncs the directory. */
bool store_keep_as_former(
    const char *directory, const char *name, struct why *why);

enum store_found {
	STORE_FOUND,
	STORE_NONE,
	/*
	 * The file is unreadable or invalid, and was renamed to <name>.broken;
	 * `why` has the reason.
	 */
	STORE_BROKEN,
};

/*
 * Reads a whole file into buf. The caller checks the contents, and calls
 * store_set_aside() if they are invalid: that renames the file, sets *why and
 * returns STORE_BROKEN.
 */
enum store_found store_read(const char *directory, const char *name,
    unsigned char buf[STORE_BYTES_MAX], size_t *ret_n, struct why *why);
enum store_found store_set_aside(
    const char *directory, const char *name, struct why *why);

enum store_found store_read_state(const char *directory, const char *database,
    struct stored_state *ret_stored, struct why *why);
enum store_found store_read_history(const char *directory, const char *database,
    struct history *ret_history, struct why *why);
/*
 * Marks the exported entries in `history`, so call store_read_history() first.
 */
enum store_found store_read_exported(const char *directory,
    const char *database, struct history *history, struct why *why);
enum store_found store_read_watermark(const char *directory,
    const char *database, struct watermark *ret_mark, struct why *why);
enum store_found store_read_fencings(
    const char *directory, struct fencings *ret_fencings, struct why *why);

/* Lists the databases that have a record file, at most max. */
unsigned store_list(
    const char *directory, char ret_names[][WIRE_NAME_MAX], unsigned max);

#endif
