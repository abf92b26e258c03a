/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_cause.h - finds out why a primary has ended.
 *
 * The result is only for the history; no decision depends on it. The other
 * nodes see only how a node disappears. The node itself knows more, but can
 * report it only when it has returned.
 */
#ifndef KEEPER_SERVICES_DATABASE_DECIDE_CAUSE_H
#define KEEPER_SERVICES_DATABASE_DECIDE_CAUSE_H

#include <stdbool.h>
#include <stdint.h>

#include "keeper/services/store/history.h"

/* An ending is the event that ended a node's service, as that node saw it. */

/* The numbers are stored, and sent to other nodes. */
enum ending_kind {
	ENDING_UNKNOWN, /* it never served, or its release sends none */
	ENDING_NONE,    /* it serves or streams */
	ENDING_STOPPED, /* by an agent */
	ENDING_DIED,
	ENDING_HUNG,    /* the server did not answer */
	ENDING_RESET,   /* the node has booted without a stop */
	ENDING_CUT_OFF, /* Corosync had no quorum */
	ENDING_NO_VIEW, /* a quorum, but too few keepers answered */
	ENDING_STALLED, /* the keeper got no CPU for longer than the tolerance
			 */
	ENDING_COROSYNC,
	ENDING_KEEPER, /* the keeper's process has ended */
	ENDING_FENCED,
	ENDING_KINDS,
};

struct ending {
	enum ending_kind kind;
	uint64_t term; /* in which it was the primary; 0 for a standby */
};

struct ending_facts {
	uint64_t serves_term; /* 0 unless it is the recorded, working primary */
	bool streams;
	bool has_stalled, is_fenced, lacks_corosync, lacks_quorum, lacks_view;
	bool hangs, has_died, is_stopped;
};

/*
 * Updates the ending. The first failure is kept, because later ones are its
 * consequences.
 */
struct ending decide_ending(
    struct ending before, const struct ending_facts *facts);

/*
 * Returns the ending for a keeper that has just started, from the one that its
 * predecessor stored.
 */
struct ending decide_ending_at_start(struct ending stored, bool has_booted);

/*
 * The cause of a promotion that no administrator has requested.
 */

/* How this node saw the primary leave the group. */
enum departure {
	DEPARTURE_NONE,
	DEPARTURE_NODE,   /* the node's Corosync left too */
	DEPARTURE_KEEPER, /* its Corosync stayed */
	DEPARTURE_SILENT, /* its Corosync ran, but its keeper sent nothing */
};

struct cause_facts {
	const char *name; /* of the old primary's node */
	bool is_member;
	enum departure departure;
	bool has_seen_primary; /* since this keeper's start */
	/* The ending that all other nodes with a database report, or
	 * ENDING_UNKNOWN if they differ. */
	enum ending_kind others;

	/* From the old primary's report, if is_member. */
	enum ending_kind ending;
	bool hands_over, died;
	const char *defect; /* that harms clients; NULL: none */
};

/* Returns false if the keepers know no cause. */
bool decide_cause(
    const struct cause_facts *facts, char ret_cause[HISTORY_CAUSE_MAX]);

/*
 * Called on a former primary. Finds the promotion that replaced it while it was
 * absent, and appends its ending to that entry's cause. Returns false if there
 * is nothing to add, or no room.
 */
bool decide_cause_addition(const struct history *history, const char *node,
    struct ending ending, struct promotion_entry *ret_entry);

#endif
