/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * rule_change.h - the steps by which the primary changes its rule, that is, its
 * synchronous standbys.
 *
 * A promotion checks only the rules in the record. So the record must have
 * every rule that the server may be using, and every rule on which an earlier
 * commit still depends. This order ensures both:
 *
 * 1. Add the new rule to the record, beside the old ones.
 * 2. Set synchronous_standby_names, and wait until it is proven that the server
 *    no longer acknowledges by an old value (decide_sync_names.h).
 * 3. Read the end of the WAL, which is called the barrier. Wait until k
 *    standbys of each new group have flushed up to it. All earlier commits then
 *    satisfy the new rule too.
 * 4. Remove the old rules from the record.
 *
 * A failover at any point must satisfy all rules then in the record, so it
 * loses nothing. An interrupted change continues from the record alone.
 */
#ifndef KEEPER_CORE_SYNC_RULE_CHANGE_H
#define KEEPER_CORE_SYNC_RULE_CHANGE_H

enum rule_change_step {
	RULE_CHANGE_IDLE,
	RULE_CHANGE_RECORDING_BOTH,
	RULE_CHANGE_NAMING,
	RULE_CHANGE_ENFORCING,
	RULE_CHANGE_WAITING, /* waiting for the standbys to reach the barrier */
	RULE_CHANGE_RECORDING_NEW,
};

enum rule_change_event {
	RULE_CHANGE_WANTED, /* another rule should be in force */
	/*
	 * The record has several rules, or synchronous_standby_names does not
	 * match the last rule.
	 */
	RULE_CHANGE_FOUND,
	RULE_CHANGE_RECORDED, /* every member has stored the update */
	RULE_CHANGE_REFUSED,  /* the record changed before the update */
	RULE_CHANGE_NAMED,    /* ALTER SYSTEM and reload returned */
	/*
	 * The server provably uses only the new setting:
	 * decide_sync_names_in_force().
	 */
	RULE_CHANGE_IN_FORCE,
	/*
	 * The test commit, which must prove that commits wait for standbys, has
	 * failed and must be repeated.
	 */
	RULE_CHANGE_UNPROVEN,
	RULE_CHANGE_PASSED, /* the standbys have reached the barrier */
	/*
	 * The barrier can be reached only by standbys that need a rebuild, and
	 * the old rules forbid that rebuild: decide_rebuild_deadlock().
	 */
	RULE_CHANGE_DEADLOCKED,
	/* The view ended, there is a newer grant, or the server restarted. */
	RULE_CHANGE_CUT,
};

/* What the keeper does after a step. The result arrives as an event. */
enum rule_change_effect {
	RULE_CHANGE_NOTHING,
	RULE_CHANGE_RECORD_BOTH, /* add the new rule to the record */
	/* Set synchronous_standby_names to the last rule. */
	RULE_CHANGE_SET_NAMES,
	RULE_CHANGE_WATCH_FORCE,
	/* Read the end of the WAL, then wait until standbys have it. */
	RULE_CHANGE_READ_BARRIER,
	RULE_CHANGE_RECORD_NEW, /* remove all rules but the last */
	/*
	 * Record that only the primary has all commits, so that standbys may be
	 * rebuilt: record_rest_on_owner().
	 */
	RULE_CHANGE_RECORD_OWNER_ONLY,
};

struct rule_change_row {
	enum rule_change_step from;
	enum rule_change_event on;
	enum rule_change_step to;
	enum rule_change_effect effect;
	const char *why; /* the explanation that is logged */
};

/* Returns NULL if the event has no effect in that step. */
const struct rule_change_row *rule_change_find(
    enum rule_change_step from, enum rule_change_event on);

const char *rule_change_step_text(enum rule_change_step step);
const char *rule_change_event_text(enum rule_change_event event);

#endif
