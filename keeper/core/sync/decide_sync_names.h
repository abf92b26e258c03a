/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_sync_names.h - which value must synchronous_standby_names have, when
 * is a change in force, and when are earlier commits safe under it?
 *
 * "The names" are the value of that setting. They are "closed" if they match no
 * standby, so that the server cannot acknowledge a commit.
 */
#ifndef KEEPER_CORE_SYNC_DECIDE_SYNC_NAMES_H
#define KEEPER_CORE_SYNC_DECIDE_SYNC_NAMES_H

#include "gauss/lsn.h"
#include "keeper/core/record/record.h"

struct why;

struct sync_names_facts {
	const struct record *record; /* view_record(): may be NULL */
	struct member data;          /* of the local database */
	bool is_primary;
	uint64_t own_term;
};

enum sync_names_verdict {
	SYNC_NAMES_STAY, /* no record is available: change nothing */
	/* A name that no standby has, so no commit is acknowledged. */
	SYNC_NAMES_CLOSED,
	SYNC_NAMES_RULE, /* the standbys of the record's last rule */
};

/*
 * Only the recorded primary with the newest grant may acknowledge commits. All
 * other servers, and each server when it starts, use a name that no standby
 * has.
 */
enum sync_names_verdict decide_sync_names(const struct sync_names_facts *facts);

/* A standby connection of the local primary. */
struct sender_fact {
	uint32_t node;
	struct incarnation incarnation; /* of the standby's data; 0: unknown */
	struct lsn flushed, replayed;
	bool is_streaming;
	bool is_listed; /* in the walsender's own copy of the setting */
};

/* Observations since synchronous_standby_names was changed and reloaded. */
struct force_facts {
	/* Position of a WAL record written after the reload. */
	struct lsn reload;
	/* A statement from before the reload is still running. */
	bool is_statement_old;
	int64_t old_session; /* its pid in pg_stat_activity; 0: unknown */
	/* A test commit (the probe) waited for a standby. */
	bool probe_waited;
	unsigned nsenders;
	struct sender_fact senders[RULE_MEMBERS_MAX];
};

/*
 * True if the server acts on the record's last rule only. SHOW cannot prove
 * that, because each session and each walsender reads the changed setting at
 * its own time.
 */
bool decide_sync_names_in_force(
    const struct record *record, const struct force_facts *facts);

/*
 * Returns a node whose walsender uses another synchronous_standby_names than
 * the rule, or 0. This happens because a thread of openGauss that starts during
 * a reload keeps the old settings.
 */
uint32_t decide_sync_names_stale_sender(
    const struct rule *rule, const struct force_facts *facts);

/*
 * True if the rule would be in force, except that the test commit did not wait
 * for a standby. It ran before the server had activated the new
 * synchronous_standby_names, so it must be repeated.
 */
bool decide_sync_names_must_probe_again(
    const struct record *record, const struct force_facts *facts);

/*
 * Returns the factor for the timeouts of the next test commit. It starts at 1
 * and doubles after each failed attempt, up to 8; otherwise a slow host would
 * never get a synchronous standby. Clients wait during an attempt, but it ends
 * as soon as the commit is seen to wait.
 */
unsigned decide_sync_names_probe_factor(unsigned nfailed);

/*
 * If an old statement keeps the new rule from coming into force, sets ret_why
 * to a message with the command that ends its session. Otherwise sets it to "".
 */
void decide_sync_names_delay(const struct record *record,
    const struct force_facts *facts, struct why *ret_why);

/* True if an earlier rule of the present primary was empty, so its commits
 * waited for no standby. */
bool decide_sync_names_had_empty_rule(const struct record *record);

/* The barrier: true if enough standbys have flushed all WAL up to lsn. lsn is
 * read after the rule came into force, so it covers all earlier commits. */
bool decide_sync_names_barrier(const struct rule *rule, struct lsn lsn,
    const struct sender_fact senders[], unsigned nsenders);

#endif
