/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wal_limit.h - keeps a primary from filling its disk with WAL for a standby
 * that does not stream: gauss/files/wal_kept.h. Beyond the limit that standby
 * is given up and rebuilt when it is back.
 */
#ifndef KEEPER_REPLICATION_WAL_LIMIT_H
#define KEEPER_REPLICATION_WAL_LIMIT_H

#include <stdint.h>

#include "keeper/replication/former_names.h"
#include "lib/moment.h"

struct database;

struct wal_limit {
	struct moment limited_at, dropped_at; /* of the last requests */
	struct former_names names;
};

/* Sets openGauss's limit, and drops unused slots of standbys that are beyond it
 * or belonged to a node that has left the cluster. */
void wal_limit_review(struct database *database, struct moment now);

/* Returns the least space that the WAL has or could use on a standby of this
 * cluster that streams; 0 if none is known. */
uint32_t wal_limit_least_room_mb(
    const struct database *database, struct moment now);

#endif
