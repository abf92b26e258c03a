/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_make.h - runs "gs_probackup backup" on this node.
 */
#ifndef BACKUP_MAKE_H
#define BACKUP_MAKE_H

#include <stdbool.h>
#include <stdint.h>

struct backup_facts;
struct backup_storage;
struct instance;
struct why;

/*
 * Makes an incremental backup if decide_increment_base() allows it. Otherwise,
 * or if that fails, makes a full backup. The caller must hold BACKUP_LOCK_MAKE.
 * Success does not prove that there is a new backup: the caller must check the
 * catalog.
 */
bool backup_make(const struct backup_storage *storage,
    const struct backup_facts *facts, struct why *why);

/*
 * For incremental backups each server records its changed pages in pg_cbm, and
 * never deletes those files by itself. This makes it delete the old ones. A
 * failure is ignored, because the next call deletes them.
 */
void backup_trim_changes(const struct instance *owner, int64_t now_s);

#endif
