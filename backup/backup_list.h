/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_list.h - prints the backups, and the times to which the database can
 * be restored.
 */
#ifndef BACKUP_LIST_H
#define BACKUP_LIST_H

#include <stdbool.h>
#include <stdio.h>

#include "backup/decide_backup.h"

struct wal_ends;

/* Prints the output of gaussha backup list. Fails if the JSON does not fit. */
bool backup_list_print(const char *database, const struct backup_facts *facts,
    const struct archived_wal *archive, const struct wal_ends *ends,
    bool as_json, FILE *out);

#endif
