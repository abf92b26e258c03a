/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_source.h - finds the backup and the archive from which a time can be
 * restored. Changes nothing.
 */
#ifndef CLI_RESTORE_RESTORE_SOURCE_H
#define CLI_RESTORE_RESTORE_SOURCE_H

#include <stdbool.h>

#include "cli/backup/backup_catalog.h"

struct restore;
struct why;

struct restore_source {
	struct backup_place place;
	struct backup backup;
	/* No restore has come after the time, so the cluster's WAL leads to it.
	 */
	bool is_present_history;
	int64_t replay_mb; /* of archived WAL, from the backup to the time */
	int64_t mb_per_s;  /* of the last full backup; 0: unknown */
};

/* For the time of the restore's order. Returns false and sets *why, with the
 * times that can be restored, if no backup leads to it. */
bool restore_source_find(const struct restore *restore,
    struct restore_source *ret_source, struct why *why);

#endif
