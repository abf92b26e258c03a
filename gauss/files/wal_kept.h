/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wal_kept.h - how much WAL a server keeps, and how much room is left for it.
 *
 * While a standby of replconninfo does not stream, its primary keeps all WAL up
 * to max_size_for_xlog_prune. openGauss's default for that is 2 TB, which is
 * more than most disks have: then the primary stops because its disk is full.
 */
#ifndef GAUSS_FILES_WAL_KEPT_H
#define GAUSS_FILES_WAL_KEPT_H

#include <stdint.h>

struct instance;

struct wal_kept {
	uint32_t mb;       /* the files in pg_xlog; 0: unknown */
	uint32_t free_mb;  /* on their disk */
	uint32_t limit_kb; /* max_size_for_xlog_prune; 0: unknown */
};

/* Fills in all but the limit. */
void wal_kept_observe(
    const struct instance *instance, struct wal_kept *ret_kept);

#endif
