/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hot_standby.h - clients that read on a standby: when it may serve them, and
 * which of them block its replay.
 */
#ifndef KEEPER_FEATURES_REPLICATION_HOT_STANDBY_H
#define KEEPER_FEATURES_REPLICATION_HOT_STANDBY_H

#include <stdbool.h>
#include <stddef.h>

#include "gauss/lsn.h"
#include "gauss/sessions/replay_readers.h"
#include "lib/background_task.h"
#include "lib/moment.h"

struct database;
struct db_worker_answer;

/*
 * May clients read on this standby?
 *
 * A rebuild copies the data files while the primary writes. They are consistent
 * only after the standby has replayed all WAL that was written during the copy.
 * After a lost connection, a standby replays quickly to catch up, and meanwhile
 * queries may miss rows that are being updated. The same applies to a failed
 * primary that restarts as a standby. openGauss accepts clients in all these
 * cases.
 */

/* A standby without a stream stays readable if it lacks at most this many bytes
 * of WAL, because all standbys lose their stream briefly when the primary
 * changes. */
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
	struct moment now, observed_at;
	/* On this node, as observed at observed_at. */
	struct lsn received, replayed;
	/* The end of the primary's WAL, as last reported; 0: unknown. */
	struct lsn written;
	struct moment reported_at;
};

/* Initially all zero. */
struct consistency_state {
	enum consistency_doubt doubt;
	struct moment broken_at; /* when the problem was last seen */
	/*
	 * The replay position from which reads are safe again; 0: not known
	 * yet.
	 */
	struct lsn needed;

	/* The previous observation, for comparison with the next one. */
	struct moment noted_at;
	struct lsn received, written;
};

struct consistency_state decide_consistency(
    struct consistency_state before, const struct consistency_facts *facts);

/*
 * Keeps read-only clients away from a standby while it might return incomplete
 * results.
 */
void hot_standby_consistency_tick(struct database *database, struct moment now);

/*
 * The read-only sessions that block this standby's replay. The keeper names
 * them in the node's report, and also in the log and the history once the
 * database worker has ended them (gauss/sessions/replay_readers.h).
 */

struct blocking_readers {
	/* Ended sessions that the history does not name yet. */
	uint32_t nended;
	struct reader last;
	/* The standby's term when the first of these sessions was ended. */
	uint64_t term;
	struct moment sent_at;
	/* Connections of clients that do not read their results. The keeper
	 * resets them, because the server cannot close them. */
	struct unread_clients unread;
	struct background_task resetter;
	struct moment logged_at;
};

/* Logs and remembers the sessions that an operation has ended, and resets
 * the connections that it could not close. */
void hot_standby_on_answer(
    struct database *database, const struct db_worker_answer *answer);

/* Adds the ended sessions to the history entry of the promotion for which they
 * were ended, once that entry exists. */
void hot_standby_blockers_tick(struct database *database, struct moment now);

/* Names the session that blocks replay now; "" if there is none. */
void hot_standby_blocker_text(
    const struct database *database, char *ret_text, size_t size);

#endif
