/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_settings.h - gives restored data the files of this node's present
 * settings, apart from postgresql.conf and pg_hba.conf. Call these functions
 * when the restored directory has this node's postgresql.conf.
 */
#ifndef BACKUP_RESTORE_RESTORE_SETTINGS_H
#define BACKUP_RESTORE_RESTORE_SETTINGS_H

#include <stdbool.h>

struct instance;
struct restore;
struct why;

/*
 * Copies the files of the data directory that postgresql.conf includes. If the
 * node has lost one, the backup's or an empty one is used; with "reports" a
 * line says so.
 */
bool restore_settings_copy_included(
    const struct restore *restore, bool reports, struct why *why);

/* Copies pg_ident.conf and mot.conf, which the recovery does not need. */
bool restore_settings_copy_others(
    const struct restore *restore, struct why *why);

/* Returns max_prepared_transactions, or -1 if no file sets it. */
long restore_settings_prepared_max(const struct instance *restored);

#endif
