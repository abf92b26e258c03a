/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_make.h - runs "gs_probackup backup" on this node.
 */
#ifndef CLI_BACKUP_BACKUP_MAKE_H
#define CLI_BACKUP_BACKUP_MAKE_H

#include <stdbool.h>

struct backup_facts;
struct backup_storage;
struct why;

/* Makes an increment if decide_increment_base() allows it, and otherwise, or if
 * that fails, a full backup. The caller has BACKUP_LOCK_MAKE.  Success does not
 * prove that there is a new backup: only the catalog shows that. */
bool backup_make(const struct backup_storage *storage,
    const struct backup_facts *facts, struct why *why);

#endif
