/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_stalled.h - must a standby be restarted because it does not connect
 * to a new primary? Pure.
 *
 * After a failover, openGauss may report "Disconnected" for long, without
 * streaming and without asking for a rebuild. A broken network looks the same,
 * so the standby is restarted only once for each term.
 */
#ifndef KEEPER_REPLICATION_DECIDE_STALLED_H
#define KEEPER_REPLICATION_DECIDE_STALLED_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/moment.h"

#define STALLED_MS 30000

struct stalled_facts {
	/* The standby answers, has replayed all its WAL, receives none, and
	 * needs no rebuild. */
	bool is_idle;
	uint64_t own_term;
	uint64_t primary_term; /* 0: no primary that it should follow */
};

struct stalled {
	struct moment since;     /* 0: it is not stalled */
	uint64_t restarted_term; /* the primary's term at the last restart */
};

/* Call it regularly. Returns true if the standby must be restarted now. */
bool decide_stalled(struct stalled *stalled, const struct stalled_facts *facts,
    struct moment now);

#endif
