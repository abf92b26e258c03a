/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_tables.h - the restores that leave the cluster's data in place:
 * --table and --unpack. Both return the exit status.
 */
#ifndef BACKUP_RESTORE_RESTORE_TABLES_H
#define BACKUP_RESTORE_RESTORE_TABLES_H

struct arguments;
struct restore_order;

/*
 * Recovers the time as a trial does, writes the tables' rows into the trial's
 * directory, and loads them into this node's primary in one transaction.
 */
int restore_tables(
    const struct arguments *arguments, const struct restore_order *order);

/* Recovers the time beside the data directory, for gaussha copy open. */
int restore_for_reading(
    const struct arguments *arguments, const struct restore_order *order);

#endif
