/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * prune.h - queries that write WAL.
 *
 * In openGauss a query that has pruned a page waits for the standbys. Here
 * every query does so while the file .double/reads_prune exists.
 */
#ifndef DOUBLE_PRUNE_H
#define DOUBLE_PRUNE_H

/* From _PG_init. */
void prune_init(void);

#endif
