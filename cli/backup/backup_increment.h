/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_increment.h - the server's record of changed pages, which increments
 * need.  With enable_cbm_tracking, each node writes it into pg_cbm.
 */
#ifndef CLI_BACKUP_BACKUP_INCREMENT_H
#define CLI_BACKUP_BACKUP_INCREMENT_H

#include <stdbool.h>
#include <stdint.h>

#include "cli/backup/backup_catalog.h"

/* Sets enable_cbm_tracking on all nodes as the new configuration needs it.
 * Turns it off only if the former configuration had --full-every. */
bool backup_increment_configure(const char *database,
    const struct backup_config *former, const struct backup_config *wanted,
    struct why *why);

/* Names the history of this node's data: its term and its incarnation.  It is
 * "" if either is unknown, or if the server records no changes. */
void backup_increment_origin(const struct instance *owner, const char *node,
    char ret_origin[BACKUP_ORIGIN_MAX]);

/* Lets the server delete the old files of its record, which it never does by
 * itself.  The next call makes up for a failure. */
void backup_increment_trim(const struct instance *owner, int64_t now_s);

#endif
