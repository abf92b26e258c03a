/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wal_rate.h - measures how fast a node's WAL has grown in the last five to ten
 * minutes. Pure.
 */
#ifndef KEEPER_REPLICATION_WAL_RATE_H
#define KEEPER_REPLICATION_WAL_RATE_H

#include <stdint.h>

#include "gauss/lsn.h"
#include "lib/moment.h"

struct wal_rate {
	struct wal_sample {
		struct moment at;
		struct lsn end;
	} first, middle, last;
};

void wal_rate_note(struct wal_rate *rate, struct lsn end, struct moment now);

/* Returns bytes a second, or 0 if the time is too short to tell. */
uint64_t wal_rate_get(const struct wal_rate *rate);

#endif
