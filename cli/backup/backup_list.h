/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_list.h - prints the backups, and the times that they can restore.
 */
#ifndef CLI_BACKUP_BACKUP_LIST_H
#define CLI_BACKUP_BACKUP_LIST_H

#include <stdbool.h>
#include <stdio.h>

#include "cli/backup/decide_backup.h"

struct backup_span {
	int64_t from_s;
	struct backup_reach reach;
};

/* Joins what the good backups of this release can restore.  ret_spans has room
 * for one span per backup.  Returns their number.  Pure. */
size_t backup_list_spans(const struct backup_facts *facts,
    const struct archived_wal *archive, struct backup_span ret_spans[]);

/* Returns false if memory is short. */
bool backup_list_print(const char *database, const struct backup_facts *facts,
    const struct archived_wal *archive, bool as_json, FILE *out);

#endif
