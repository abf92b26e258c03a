/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_source.h - finds the backup and the archive from which a time can be
 * restored. Changes nothing.
 */
#ifndef BACKUP_RESTORE_RESTORE_SOURCE_H
#define BACKUP_RESTORE_RESTORE_SOURCE_H

#include <stdbool.h>

#include "backup/backup_catalog.h"

struct restore;
struct why;

struct restore_source {
	struct backup_place place;
	struct backup backup;
	/*
	 * No restore was made after the target time, so the cluster's present
	 * WAL leads to that time.
	 */
	bool is_present_history;
	/*
	 * The size of the archived WAL between the backup and the target time.
	 */
	int64_t replay_mb;
	/* The speed of the last full backup; 0: unknown. */
	int64_t mb_per_s;
};

/*
 * Finds the backup from which restore->order.time can be reached. If there is
 * none, returns false and sets *why, which names the times that can be
 * restored.
 */
bool restore_source_find(const struct restore *restore,
    struct restore_source *ret_source, struct why *why);

#endif
