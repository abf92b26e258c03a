/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * store.h - reads and writes the keeper's files (protocol/files.h).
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
#include "protocol/files.h"

struct keeper;
struct why;

#define STORE_BYTES_MAX 16384

/*
 * Encodes the value and starts to write it, as disk_queue_write() does.
 * `database` is NULL for a file of the whole node.
 */
bool store_queue(struct keeper *keeper, uint32_t tag, enum stored_id id,
    const char *database, const void *value);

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

enum store_found store_read(const char *directory, const char *name,
    unsigned char buf[STORE_BYTES_MAX], size_t *ret_n, struct why *why);

/* Reads and decodes a file. The value is all zeros unless it was found. */
enum store_found store_load(const char *directory, enum stored_id id,
    const char *database, void *ret_value, struct why *why);

/* Lists the databases that have a record file, at most max. */
unsigned store_list(
    const char *directory, char ret_names[][WIRE_NAME_MAX], unsigned max);

#endif
