/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * syncrep.h - keeps synchronous_standby_names and the record's rules up to
 * date.
 *
 * Runs the steps of rule_change.h, with the database worker as the connection
 * to the server.
 */
#ifndef KEEPER_CORE_SYNC_SYNCREP_H
#define KEEPER_CORE_SYNC_SYNCREP_H

#include <stdbool.h>
#include <stdint.h>

#include "gauss/files/sync_settings.h"
#include "gauss/lsn.h"
#include "keeper/core/record/record.h"
#include "keeper/core/record/view.h"
#include "keeper/core/sync/decide_sync_names.h"
#include "keeper/core/sync/rule_change.h"
#include "keeper/core/sync/syncrep_facts.h"
#include "lib/moment.h"
#include "lib/why.h"

struct database;
struct db_worker_answer;
struct rule;
struct why;

/*
 * Is a rebuild the only way to let commits continue, although old rules forbid
 * it?
 *
 * A new primary acknowledges commits only when enough standbys have its WAL. If
 * the only standby left must be rebuilt, but rules of an earlier primary depend
 * on its old data, both wait for each other. In a cluster of two nodes this
 * would happen after each failover that left the old primary with extra WAL.
 *
 * The new primary has all commits that those rules protect. So it may replace
 * them by one empty rule, which means that only the primary has all data. That
 * is also true during the rebuild. No other node can be promoted meanwhile.
 * synchronous_standby_names does not change, so no commit is acknowledged
 * without a standby.
 *
 * The price is that the primary's disk has the only copy during the rebuild.
 * With rebuild=keep or rebuild=never the primary waits instead.
 */

struct rebuild_deadlock_facts {
	const struct record *record; /* names this node as the primary */
	int64_t short_ms; /* how long too few standbys have streamed */
	/* Another standby is online and may stream soon. */
	bool is_other_left;
	unsigned nwanting;
	/*
	 * Standbys that are online and must be rebuilt, if no rule forbids it.
	 */
	struct member wanting[RULE_MEMBERS_MAX];
};

/* If it returns true, ret_why names the node that must be rebuilt. */
bool decide_rebuild_deadlock(const struct rebuild_deadlock_facts *facts,
    const char *(*name)(uint32_t node), struct why *ret_why);

/*
 * Chooses the first rule of a new primary, which is recorded with its grant.
 */
bool syncrep_first_rule(struct database *database, struct moment now,
    struct rule *ret_rule, struct why *why);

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
	unsigned nobservations; /* number of observations at that time */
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
	/* Since when a walsender has old settings; unset if none has. */
	struct moment stale_since;
	unsigned nexamined; /* observer.nseen at the last search for one */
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

void syncrep_tick(struct database *database, struct moment now);

/* Returns the reason if a client's statement delays a change for long, or "".
 */
void syncrep_delay(
    const struct database *database, struct moment now, struct why *ret_why);

/* The server clock since which statements must have begun to count as new; 0:
 * not needed. */
int64_t syncrep_since(const struct database *database);

/* Returns true if all members have stored that this node's primary may have
 * commits that no other node has. */
bool syncrep_rests_on_primary(const struct database *database);

/* Requests an update of the record, whose result goes to the change of the
 * rule. */
void syncrep_request_update(
    struct database *database, const struct record *next);

#endif
