/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * syncrep.h - keeps synchronous_standby_names and the record's rules up to
 * date.
 *
 * Runs the steps of rule_change.h, with the database worker as the connection
 * to the server.
 */
#ifndef KEEPER_REPLICATION_SYNCREP_H
#define KEEPER_REPLICATION_SYNCREP_H

#include <stdint.h>

#include "gauss/files/sync_settings.h"
#include "gauss/lsn.h"
#include "keeper/record/view.h"
#include "keeper/replication/decide_sync_names.h"
#include "keeper/replication/duplicate_name.h"
#include "keeper/replication/rule_change.h"
#include "lib/moment.h"
#include "lib/why.h"

struct database;
struct db_worker_answer;

/* In lite mode: how long synchronous_standby_names has been unchanged. */
struct lite {
	/* The present setting. */
	struct sync_settings sync_settings;
	struct moment since; /* when it was first seen; 0: not yet */
	/*
	 * Server clock in microseconds at which all sessions used the setting;
	 * 0: not yet, or not needed. Older statements may use an earlier
	 * setting.
	 */
	int64_t settled_at;
	unsigned nlooks; /* number of observations at that time */
};

struct syncrep {
	enum rule_change_step step;
	struct rule wanted;
	/*
	 * Other settings let the server acknowledge commits without a standby.
	 */
	bool has_gap;
	/* synchronous_standby_names was set when observer.nseen was nnamed. The
	 * next four fields are valid. */
	bool is_named;
	unsigned nnamed;
	struct lsn mark;
	int64_t since;
	bool probe_waited;
	bool is_probing; /* the last request includes a test commit */
	/* Such requests that failed since a rule last came into force. */
	unsigned nprobes_failed;
	struct moment answered_at; /* when the last request ended */
	/* On a new primary, synchronous_standby_names is set first, and proven
	 * to be in force later. */
	bool is_unproven;
	/*
	 * After a restart on the same node, the primary has WAL that no standby
	 * may have and that was never acknowledged. Clients must not read it,
	 * because it could still be lost. So they wait for the barrier.
	 */
	bool waits_for_barrier;
	struct moment short_since; /* since when too few standbys stream */
	/* Since when this is a primary without a valid grant. */
	struct moment stray_since;
	struct lsn barrier;
	struct lite lite;
	struct moment sent_at, closed_gap_at;
	struct {
		uint32_t node;
		struct moment at;
	} streamed[PARTITION_NODES_MAX]; /* when each standby last streamed */
	struct duplicate_names duplicate_names;
	struct why why; /* the reason for the wanted rule, or for its delay */
};

/* An agent has registered the database for the first time or again, so earlier
 * problems no longer count. */
void syncrep_begin(struct database *database, struct moment now);

void syncrep_on_effect(
    struct database *database, enum view_effect effect, struct moment now);
void syncrep_on_answer(struct database *database,
    const struct db_worker_answer *answer, struct moment now);

/* The server has restarted or stopped, or its grant is not the newest. */
void syncrep_on_cut(struct database *database, struct moment now);

/* The primary's grant is confirmed as the newest. is_in_place: the record named
 * it before, so this was a restart. */
void syncrep_on_primary(
    struct database *database, bool is_in_place, struct moment now);

void syncrep_review(struct database *database, struct moment now);

/* Returns the reason if a client's statement delays a change for long, or "".
 */
void syncrep_delay(
    const struct database *database, struct moment now, struct why *ret_why);

/* The server clock since which statements must have begun to count as new; 0:
 * not needed. */
int64_t syncrep_since(const struct database *database);

#endif
