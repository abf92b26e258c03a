/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_gap.h - closes gaps in the WAL archive with the files that this node
 * still has in pg_xlog.
 */
#ifndef BACKUP_GAP_H
#define BACKUP_GAP_H

#include <stdbool.h>

struct instance;

/*
 * Copies the missing and damaged files, and logs each. The node must have the
 * right to change the archive. verify_mb is for wal_verify_archive(). Returns
 * true if it has copied a file.
 */
bool backup_gap_fill(
    const struct instance *owner, const char *archive, unsigned verify_mb);

#endif
