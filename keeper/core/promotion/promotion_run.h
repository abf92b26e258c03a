/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * promotion_run.h - runs the steps of promotion.h for this node's database.
 *
 * Turns reports from peers, updates of the record and messages from the agent
 * into events.
 */
#ifndef KEEPER_CORE_PROMOTION_PROMOTION_RUN_H
#define KEEPER_CORE_PROMOTION_PROMOTION_RUN_H

#include <stdbool.h>
#include <stdint.h>

#include "keeper/core/promotion/decide_loss.h"
#include "keeper/core/promotion/promotion.h"
#include "keeper/core/record/view.h"
#include "keeper/core/sync/first_commit.h"
#include "keeper/services/store/history.h"
#include "lib/moment.h"
#include "protocol/request.h"

struct database;
struct message_call;

struct promotion_run {
	enum promotion_step step;
	bool is_asked; /* a promotion is requested, but has not started */
	/*
	 * This run hands the primary role to the other region, instead of
	 * promoting this node.
	 */
	bool is_handover;
	uint64_t serial, view, call_term;
	/*
	 * The sequence number of this node's request to refuse the old primary,
	 * among all such requests in the view; 0 until Corosync has delivered
	 * the request.
	 */
	uint32_t number;
	/*
	 * A candidate that already runs as primary must be observed again after
	 * the standbys have answered. This is the value of observer.nseen to
	 * wait for; 0 until they have answered.
	 */
	unsigned nseen_wanted;
	struct moment asked_at, called_at, deadline;
	/*
	 * When this node's last request for a promotion was rejected; else
	 * unset.
	 */
	struct moment refused_at;
	struct moment lost_at; /* when the previous primary was lost */
	/* The term of this node's grant; 0: none since the keeper started. */
	uint64_t term;
	struct lsn lsn; /* end of the WAL at the time of the grant */
	/*
	 * The term of the present grant, or of the last grant whose outcome
	 * this keeper knows.
	 */
	uint64_t known_term;
	bool was_primary; /* the server ran as primary when it was judged */
	bool is_given_up; /* the agent has stopped promoting */
	bool is_writable;
	struct moment writable_at; /* valid if is_writable */
	/*
	 * The promotion was forced, either when it was requested or when it was
	 * granted.
	 */
	bool is_forced;
	struct promotion_details details; /* for the history */
	/*
	 * The node that the status last named as the next primary, while a
	 * primary was running.
	 */
	uint32_t announced;
	/* When the grant was entered in the history; 0 if it was not. */
	int64_t entered_s;
	struct give_way give_way;
	char cause[HISTORY_CAUSE_MAX];
	char from[HISTORY_NAME_MAX];
	/*
	 * What the promotion waits for or why it has ended, as text for the
	 * agent.
	 */
	struct why why;
};

/* Requests a promotion. Called for an agent, and by the keeper itself for a
 * running primary. */
void promotion_run_ask(struct database *database, const char *cause,
    int64_t deadline_ms, struct moment now);

/*
 * Requests a new grant, with a higher term, for the primary that runs on this
 * node. Returns false if that server is not the recorded primary with the
 * record's term, or if a promotion is under way.
 */
bool promotion_run_renew(struct database *database, const char *cause,
    int64_t deadline_ms, struct moment now);

/*
 * Starts handing the primary role to the other region. It runs the same checks
 * as a promotion, but records an offer to that region instead of a grant.
 */
void promotion_run_hand_over(
    struct database *database, struct moment deadline, struct moment now);

/*
 * Called when the agent has cancelled the promotion and removed the trigger
 * file "failover".
 */
void promotion_run_give_up(struct database *database, struct moment now);

/*
 * Called when Corosync has delivered a candidate's request to refuse the old
 * primary. number is the request's sequence number in this view.
 */
void promotion_run_on_call(struct database *database, uint32_t candidate,
    const struct message_call *call, uint32_t number, struct moment now);

/*
 * Called when a candidate reports that its attempt has ended without making it
 * primary.
 */
void promotion_run_on_over(struct database *database, uint32_t candidate,
    const struct message_call *call, struct moment now);

/* Handles the result of an update of the record, or the end of the view. */
void promotion_run_on_effect(
    struct database *database, enum view_effect effect, struct moment now);

/*
 * Called at each recurring monitor action, which proves that no promote action
 * is running on this node.
 */
void promotion_run_on_monitor(struct database *database);

/* Called when this node's server has stopped. */
void promotion_run_on_down(struct database *database, struct moment now);

/* Checks peers, server and deadline, and takes the next step if possible. */
void promotion_run_tick(struct database *database, struct moment now);

#endif
