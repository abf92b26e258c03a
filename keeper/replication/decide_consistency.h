/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_consistency.h - may clients read on this standby?
 *
 * A rebuild copies the data files while the primary writes. They are consistent
 * only after the standby has replayed all WAL that was written during the copy.
 * After a lost connection, a standby replays quickly to catch up, and meanwhile
 * queries may miss rows that are being updated. The same applies to a failed
 * primary that restarts as a standby. openGauss accepts clients in all these
 * cases.
 */
#ifndef KEEPER_REPLICATION_DECIDE_CONSISTENCY_H
#define KEEPER_REPLICATION_DECIDE_CONSISTENCY_H

#include <stdbool.h>

#include "gauss/lsn.h"
#include "lib/moment.h"

/* A standby that lacks no more than this stays readable, because all standbys
 * lose their stream briefly when the primary changes. */
#define CONSISTENCY_LACK_MAX (UINT64_C(64) << 10)

/* A stream without new data for this time may be dead. */
#define CONSISTENCY_STALL_MS 1000

enum consistency_doubt {
	CONSISTENCY_SOUND,
	CONSISTENCY_REBUILT,
	CONSISTENCY_CUT_OFF,
};

struct consistency_facts {
	bool is_building;
	bool is_primary;
	bool is_streaming; /* from any node */
	/* A failed primary that has restarted and does not stream yet. */
	bool has_died;
	struct moment now, looked_at;
	/* On this node, as observed at looked_at. */
	struct lsn received, replayed;
	struct lsn written; /* by the primary, as last reported; 0: unknown */
	struct moment heard;
};

/* Initially all zero. */
struct consistency_state {
	enum consistency_doubt doubt;
	struct moment broken_at; /* when the problem was last seen */
	/* Replay position that ends the doubt; 0: not known yet. */
	struct lsn needed;

	/* The previous observation, for comparison with the next one. */
	struct moment noted_at;
	struct lsn received, written;
};

struct consistency_state decide_consistency(
    struct consistency_state before, const struct consistency_facts *facts);

#endif
