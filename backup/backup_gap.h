/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_gap.h - finds damaged files in the WAL archive, and closes its gaps
 * with the files that this node still has in pg_xlog.
 */
#ifndef BACKUP_GAP_H
#define BACKUP_GAP_H

#include "backup/wal_archived.h"

/* How much WAL is read by a run of the timer, and by gaussha backup list. */
#define BACKUP_VERIFY_BRIEF_MB 128
#define BACKUP_VERIFY_LONG_MB  1024

/*
 * Sets is_damaged for each file with a corrupt or missing record; the listing
 * has read only the first pages. Begins with the file that was written last,
 * and stops after limit_mb of WAL.
 */
void backup_gap_verify(const struct instance *owner, const char *directory,
    unsigned limit_mb, struct archived_wal *archive);

/*
 * Copies the missing and damaged files, and logs each. The node must have the
 * right to change the archive. verify_mb is for backup_gap_verify(). Returns
 * true if it has copied a file.
 */
bool backup_gap_fill(
    const struct instance *owner, const char *archive, unsigned verify_mb);

#endif
