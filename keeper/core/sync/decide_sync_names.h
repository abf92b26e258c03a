/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_sync_names.h - which value must synchronous_standby_names have, when
 * is a change in force, and when are earlier commits safe under it?
 *
 * "The names" are the value of that setting. They are "closed" if they match no
 * standby, so that the server cannot acknowledge a commit.
 *
 * The names are closed before a server starts: the resource agent writes the
 * closed value into postgresql.conf whenever it launches the server, as in the
 * start and demote actions (close_names() in agents/opengauss/launch.c). The
 * keeper closes them again if it finds another value on any server but the
 * recorded primary (keep_closed() in syncrep.c). So a server that is promoted
 * without a grant acknowledges nothing. With mode=lite, neither of them changes
 * the setting.
 *
 * Nothing replaces the closed names in that mode. The grant records the rule
 * that the candidate's own setting stands for (lite.h), and only that setting
 * keeps a server that is promoted by hand from acknowledging commits.
 */
#ifndef KEEPER_CORE_SYNC_DECIDE_SYNC_NAMES_H
#define KEEPER_CORE_SYNC_DECIDE_SYNC_NAMES_H

#include "gauss/lsn.h"
#include "keeper/core/record/record.h"

struct why;

struct sync_names_facts {
	const struct record *record; /* view_record(): may be NULL */
	struct member data; /* this node and the incarnation of its data */
	bool is_primary;
	uint64_t own_term;
};

enum sync_names_verdict {
	/* No record is available: leave the setting as it is. */
	SYNC_NAMES_STAY,
	/* Set a name that no standby has, so that no commit is acknowledged. */
	SYNC_NAMES_CLOSED,
	SYNC_NAMES_RULE, /* set the standbys of the record's last rule */
};

/*
 * Decides which value synchronous_standby_names must have on this node. Only
 * the recorded primary with the record's term may acknowledge commits; every
 * other server gets a name that no standby has.
 */
enum sync_names_verdict decide_sync_names(const struct sync_names_facts *facts);

/* A standby connection of the local primary. */
struct sender_fact {
	uint32_t node;
	struct incarnation incarnation; /* of the standby's data; 0: unknown */
	struct lsn flushed, replayed;
	bool is_streaming;
	/*
	 * The walsender's own copy of synchronous_standby_names lists this
	 * standby.
	 */
	bool is_listed;
};

/* Observations since synchronous_standby_names was changed and reloaded. */
struct force_facts {
	/* Position of a WAL record written after the reload. */
	struct lsn reload;
	/* A statement from before the reload is still running. */
	bool is_statement_old;
	/* That statement's pid in pg_stat_activity; 0: unknown. */
	int64_t old_session;
	/* A test commit (the probe) waited for a standby. */
	bool probe_waited;
	unsigned nsenders;
	struct sender_fact senders[RULE_MEMBERS_MAX];
};

/*
 * True if the server acknowledges commits only by the record's last rule, and
 * no longer by an earlier value of synchronous_standby_names. SHOW cannot prove
 * that, because each session and each walsender reads the changed setting at
 * its own time.
 *
 * A walsender decides by its own copy of the setting whether its standby's
 * reply releases a waiting commit. It applies a pending reload between two
 * sends. facts->reload is the second of two WAL records that were written 0.1 s
 * apart after the reload, so the walsender has applied the reload before it
 * sends that record. A standby that has flushed up to facts->reload therefore
 * has a walsender with the new value. A walsender that started during the
 * reload may have missed it; it is recognized by still listing a standby that
 * the rule has dropped.
 *
 * A session uses its own copy only to decide whether to wait at all, and keeps
 * that copy until its statement ends. So statements from before the reload
 * matter only after an empty rule, under which they commit without waiting.
 * After any other rule they wait, and the walsenders release them by the new
 * value.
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
 * for a standby. The test commit then ran before the server had activated the
 * new synchronous_standby_names, and must be repeated.
 */
bool decide_sync_names_must_probe_again(
    const struct record *record, const struct force_facts *facts);

/*
 * Returns the factor for the timeouts of the next test commit, which proves
 * that commits wait for standbys. The factor starts at 1 and doubles after each
 * failed attempt, up to 8; otherwise a slow host would never get a synchronous
 * standby. Clients' commits wait during an attempt, but the attempt ends as
 * soon as the test commit is seen to wait.
 */
unsigned decide_sync_names_probe_factor(unsigned nfailed);

/*
 * If a statement that began before the change of synchronous_standby_names
 * keeps the new rule from coming into force, sets ret_why to a message with the
 * command that ends its session. Otherwise sets it to "".
 */
void decide_sync_names_delay(const struct record *record,
    const struct force_facts *facts, struct why *ret_why);

/*
 * True if the record still has an earlier rule of the present primary that is
 * empty, which means that commits waited for no standby.
 */
bool decide_sync_names_had_empty_rule(const struct record *record);

/*
 * True if k standbys of each group of the rule have flushed all WAL up to lsn,
 * the "barrier". The caller reads lsn after the rule came into force, so it
 * covers all commits that were acknowledged by earlier rules.
 */
bool decide_sync_names_barrier(const struct rule *rule, struct lsn lsn,
    const struct sender_fact senders[], unsigned nsenders);

#endif
