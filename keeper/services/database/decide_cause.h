/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_cause.h - finds out why a primary has ended.
 *
 * The result is only for the history; no decision depends on it. The other
 * nodes see only how a node disappears. The node itself knows more, but can
 * report the cause only after it has returned.
 */
#ifndef KEEPER_SERVICES_DATABASE_DECIDE_CAUSE_H
#define KEEPER_SERVICES_DATABASE_DECIDE_CAUSE_H

#include <stdbool.h>
#include <stdint.h>

#include "keeper/services/store/history.h"

/* An ending is the event that ended a node's service, as that node saw it. */

struct ending {
	enum ending_kind kind;
	/* The term in which the node was the primary; 0 for a standby. */
	uint64_t term;
};

struct ending_facts {
	/*
	 * The server's term if this node is the recorded primary and works;
	 * otherwise 0.
	 */
	uint64_t serves_term;
	bool streams;
	bool has_stalled, is_fenced, lacks_corosync, lacks_quorum, lacks_view;
	bool hangs, has_died, is_stopped;
};

/*
 * Returns the event that has ended this node's service, given the previous
 * result in "before". The first failure is kept, because later ones are its
 * consequences.
 */
struct ending decide_ending(
    struct ending before, const struct ending_facts *facts);

/*
 * Returns the event that last ended this node's service, for a keeper that has
 * just started. `stored` is the event that the previous keeper process has
 * stored.
 */
struct ending decide_ending_at_start(struct ending stored, bool has_booted);

/*
 * The rest of this file finds the cause of a promotion that no administrator
 * has requested.
 */

/* How the old primary's node left the keepers' group, as this node saw it. */
enum departure {
	DEPARTURE_NONE,
	DEPARTURE_NODE,   /* the node's Corosync left too */
	DEPARTURE_KEEPER, /* only the keeper left; the node's Corosync stayed */
	DEPARTURE_SILENT, /* its Corosync ran, but its keeper sent nothing */
};

struct cause_facts {
	const char *name; /* of the old primary's node */
	bool is_member;
	enum departure departure;
	/* This keeper has seen a primary since its start. */
	bool has_seen_primary;
	/*
	 * The event that ended the service of all other nodes with a database,
	 * or ENDING_UNKNOWN if they report different ones.
	 */
	enum ending_kind others;

	/*
	 * This and the next members are from the old primary's report, if
	 * is_member.
	 */
	enum ending_kind ending;
	bool hands_over, died;
	/* The node's defect, if it harms clients; else NULL. */
	const char *defect;
};

/* Returns false if the keepers know no cause. */
bool decide_cause(
    const struct cause_facts *facts, char ret_cause[HISTORY_CAUSE_MAX]);

/*
 * Called on a former primary. Finds the history entry of the promotion that
 * replaced this node while it was absent. Copies that entry to ret_entry, and
 * appends to its cause what had happened to this node. Returns false if there
 * is nothing to add, or no room.
 */
bool decide_cause_addition(const struct history *history, const char *node,
    struct ending ending, struct promotion_entry *ret_entry);

#endif
