/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_wal_limit.h - decides how much WAL a primary may keep for a standby
 * that does not stream, and for an unused replication slot. Pure.
 */
#ifndef KEEPER_REPLICATION_DECIDE_WAL_LIMIT_H
#define KEEPER_REPLICATION_DECIDE_WAL_LIMIT_H

#include <stdbool.h>
#include <stdint.h>

#include "gauss/files/wal_kept.h"
#include "gauss/sessions/slots.h"

struct wal_limit_facts {
	unsigned percent; /* parameter wal_limit; 0: no limit */
	/* free_mb: of the fullest node, since standbys keep the same WAL. */
	struct wal_kept wal;
	/* The space for WAL on the other region's smallest disk, also while
	 * that region is absent: it will get all that is kept. 0: not known. */
	uint32_t other_room_mb;
	struct slot oldest;
	bool is_building; /* a standby is being rebuilt */
};

/* Returns the new value of max_size_for_xlog_prune in kB, or 0 if the present
 * one stays. */
uint32_t decide_wal_limit_kb(const struct wal_limit_facts *facts);

/* Returns true if the oldest slot must be dropped. */
bool decide_wal_limit_drops(const struct wal_limit_facts *facts);

#endif
