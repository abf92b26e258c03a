/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_increment.h - the server's record of changed pages, which incremental
 * backups need. With enable_cbm_tracking, each node writes this record into
 * pg_cbm.
 */
#ifndef BACKUP_INCREMENT_H
#define BACKUP_INCREMENT_H

#include <stdbool.h>
#include <stdint.h>

#include "backup/backup_catalog.h"

/*
 * Sets enable_cbm_tracking on all nodes as the new backup configuration needs
 * it. Turns it off only if the former configuration had incremental backups
 * (--full-every).
 */
bool backup_increment_configure(const char *database,
    const struct backup_config *former, const struct backup_config *wanted,
    struct why *why);

/*
 * Writes a text that identifies the history of this node's data: the server's
 * term, which each promotion increases, and the id of the data (its
 * "incarnation"), which each rebuild changes. The text is "" if either is
 * unknown, or if the server does not record changed pages.
 */
void backup_increment_origin(const struct instance *owner, const char *node,
    char ret_origin[BACKUP_ORIGIN_MAX]);

/*
 * Makes the server delete its old files in pg_cbm, which it never does by
 * itself. A failure is ignored, because the next call deletes them.
 */
void backup_increment_trim(const struct instance *owner, int64_t now_s);

#endif
